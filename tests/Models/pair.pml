/*
 * Two healthy hosts without an arbiter, whose BMCs are slow and can be out of reach together with the rings.
 * Host 0 serves, and has the first turn unless host 1 is idle. A leader may have learned of a change of that, and its
 * follower not. There is one outage, of any length. Each host may regain its BMC at any time before the rings return,
 * or lose it for a while just as it sends a request.
 * The ports of a restarted switch return one by one. Each host sees any evidence, independently of the other: whether ARP
 * is answered, whether a handshake passes, and whether it reaches its own BMC. Instead of an outage, the hosts may freeze
 * twice in all. While the rings are cut, each host may also lose time with a request that fails, before it makes the next.
 * Time passes in ticks, in each of which both hosts take a step.
 */
#define GRACE 2
#define ACTS_MAX 7  /* a BMC acts up to so long after it has accepted a request */
#define SENDS_MAX 1 /* an agent repeats its request for so long */
#define HEARD_MAX 1 /* a host hears the other up to so long after the rings have returned */

#ifdef NO_LAST_LOOK
#define LAST_LOOK 0
#else
#define LAST_LOOK (HEARD_MAX + 1)
#endif

#ifdef WAIT_IGNORES_DEVICE
#define LOSERS_WAIT 1
#else
#define LOSERS_WAIT (SENDS_MAX + ACTS_MAX + 1)
#endif

#define ROUND (2 * LOSERS_WAIT)
#define PORTS_APART ROUND
#ifdef OUTAGE_IGNORED
#define OUTAGE_WAIT 0
#else
#define OUTAGE_WAIT PORTS_APART
#endif

#define hears (rings && on[1 - me] && !frozen[1 - me])
#define gone (!rings && !arp_passes[me])

#ifdef ACCEPTED_CONNECTION_SUFFICES
#define seems_frozen ((rings && frozen[1 - me]) || handshake_passes[me])
#else
#define seems_frozen (rings && frozen[1 - me])
#endif

#ifdef OWN_FREEZE_IGNORED
#define may_be_hit false
#else
#define may_be_hit (thawed[me] > 0)
#endif

#ifdef SILENT_ARP_SUFFICES
#define cannot_act (seems_frozen || (gone && reaches_own[me] && !was_out[me]))
#else
#define cannot_act seems_frozen
#endif

#ifdef UNSHARED_CHANGE_IGNORED
#define is_late may_be_hit
#else
#define is_late (may_be_hit || unshared[me])
#endif

#define has_first_turn (me == sees_idle[me])
#define has_reason (!sees_idle[me] || (gone && !was_out[me]))

#ifdef HOSTS_CHANGE_PLACES
#define usual_turn (sees_idle[me] && gone && !was_out[me] -> (1 - me) * ROUND : me * LOSERS_WAIT)
#else
#define usual_turn (has_first_turn -> (has_reason -> 0 : ROUND) : LOSERS_WAIT)
#endif

#define late_turn (has_first_turn -> 2 * ROUND : ROUND + LOSERS_WAIT)
#define turn (is_late -> late_turn : usual_turn)
#define least_wait (was_out[me] -> OUTAGE_WAIT : (lost[me] <= turn -> turn - lost[me] : 0))
#define own_turn (least_wait + (4 * ROUND + turn - tick[me] - least_wait) % ROUND)

#if defined MISSED_TURN_IGNORED
#define next_turn (was_out[me] -> own_turn : turn)
#elif defined COUNTS_FROM_RETURN
#define next_turn (was_out[me] -> OUTAGE_WAIT + turn : own_turn)
#else
#define next_turn own_turn
#endif

mtype = { member, suspecting, asking, waiting, sending, verifying, alone };

mtype phase[2] = member;
byte timer[2], lands[2], deaf[2];
bool on[2] = true, reaches[2] = true, serves[2];
bool rings = true, outage_over, shared_switch, needless;
bool arp_passes[2], handshake_passes[2], reaches_own[2], sees_idle[2], unshared[2], was_out[2], frozen[2];
bool levels_fail, may_slip;
byte thawed[2], freezes, last_port, lost[2], tick[2];

inline step(me) {
    if
    :: !on[me] || frozen[me] || phase[me] == alone
    :: else ->
        thawed[me] = (thawed[me] > 0 -> thawed[me] - 1 : 0);
        if
        :: !hears -> deaf[me] = HEARD_MAX + 1
        :: hears -> deaf[me] = 0
        :: hears && deaf[me] > 0 -> deaf[me]--
        fi;
        if
#ifndef DECISION_NEVER_EXPIRES
        :: deaf[me] == 0 -> phase[me] = member; timer[me] = 0; tick[me] = 0
#endif
        :: else ->
            tick[me] = (phase[me] == asking || phase[me] == waiting || phase[me] == sending -> (tick[me] + 1) % ROUND : 0);
            if
            :: timer[me] > 0 -> timer[me]--
            :: else
            fi;
            if
            :: phase[me] == member && deaf[me] > 0 -> phase[me] = suspecting; timer[me] = GRACE
            :: phase[me] == suspecting && timer[me] == 0 -> phase[me] = asking
            :: else
            fi;
            if
#ifdef TURN_BEGINS_UNANSWERED
            :: phase[me] == asking ->
#else
            :: phase[me] == asking && reaches[me] ->
#endif
                phase[me] = waiting; timer[me] = LAST_LOOK + (cannot_act && !may_be_hit -> 0 : next_turn);
                lost[me] = 0
            :: phase[me] == asking && levels_fail && lost[me] < 2 * ROUND -> lost[me]++
            :: else -> was_out[me] = was_out[me] || phase[me] == asking
            fi;
            if
            :: phase[me] == waiting && (timer[me] == 0 || (reaches[me] && !on[1 - me])) ->
                phase[me] = sending; timer[me] = SENDS_MAX;
                if
                :: may_slip -> may_slip = false; reaches[me] = false
                :: skip
                fi
            :: else
            fi;
            if
            :: phase[me] == sending && reaches[me] ->
                phase[me] = verifying;
                needless = needless || shared_switch;
                if
                :: lands[1 - me] = 1
                :: lands[1 - me] = ACTS_MAX
                fi
#ifndef AGENT_OUTLIVES_TURN
            :: phase[me] == sending && !reaches[me] && timer[me] == 0 -> phase[me] = asking; lost[me] = 2 * ROUND
#endif
            :: phase[me] == verifying && reaches[me] && !on[1 - me] -> phase[me] = alone; serves[me] = true
            :: else
            fi
        fi
    fi
}

inline land(host) {
    if
    :: lands[host] == 1 -> on[host] = false; serves[host] = false; lands[host] = 0
    :: lands[host] > 1 -> lands[host]--
    :: else
    fi
}

inline freeze_or_thaw(host) {
    if
    :: frozen[host] -> frozen[host] = false; thawed[host] = ACTS_MAX + 1
    :: !frozen[host] && freezes > 0 && phase[host] != alone ->
        /* When it runs again, it reads the heartbeats that have arrived before an agent can send anything. */
        frozen[host] = true; freezes--; phase[host] = member; timer[host] = 0
    fi
}

#define draw(each) if :: skip :: each[0] = true fi; if :: skip :: each[1] = true fi

init {
    atomic {
        serves[0] = true;
        rings = false;
        draw(arp_passes);
#ifdef ACCEPTED_CONNECTION_SUFFICES
        draw(handshake_passes);
#endif
#ifdef SILENT_ARP_SUFFICES
        draw(reaches_own);
#endif
        if :: skip :: sees_idle[0] = true; sees_idle[1] = true fi;
        if
        :: skip
        :: sees_idle[0] = !sees_idle[0]; unshared[0] = true
        :: sees_idle[1] = !sees_idle[1]; unshared[1] = true
        :: levels_fail = true
        :: may_slip = true
        :: rings = true; freezes = 2
        :: reaches[0] = false
        :: reaches[1] = false
        :: reaches[0] = false; reaches[1] = false
        :: reaches[0] = false; reaches[1] = false; shared_switch = true
        fi
    }
    do
    :: atomic {
        if
        :: last_port == 0
        :: last_port > 1 -> last_port--
        :: shared_switch && was_out[0] && !reaches[0] && !reaches[1] ->
            last_port = PORTS_APART;
            if :: reaches[0] = true :: reaches[1] = true fi
        :: freeze_or_thaw(0)
        :: freeze_or_thaw(1)
        :: !frozen[0] && !frozen[1] ->
            rings = true; reaches[0] = true; reaches[1] = true; outage_over = true; freezes = 0; last_port = 0;
            may_slip = false
        :: !shared_switch && !reaches[0] -> reaches[0] = true
        :: !shared_switch && !reaches[1] -> reaches[1] = true
        fi;
        land(0); land(1); step(0); step(1)
    }
    od
}

ltl never_twice { [] !(serves[0] && serves[1]) }
ltl one_stays_on { [] (on[0] || on[1]) }
ltl switch_restart_fences_nobody { [] !needless }
ltl recovers { [] (outage_over -> <> [] ((serves[0] || serves[1]) && (on[0] && on[1] -> phase[0] == member && phase[1] == member))) }
