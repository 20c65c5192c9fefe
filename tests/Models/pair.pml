/*
 * Two healthy hosts without an arbiter, whose BMCs are slow and can be out of reach together with the rings.
 * Host 0 wins the race. There is one outage, of any length. The BMCs may return before the rings, unless only the winner
 * had lost them: it could then begin its turn while the loser's request is on its way.
 * Time passes in ticks, in each of which both hosts take a step.
 */
#define GRACE 2
#define ACTS_MAX 4  /* a BMC acts up to so long after it has accepted a request */
#define HEARD_MAX 1 /* a host hears the other up to so long after the rings have returned */

#ifdef NO_LAST_LOOK
#define LAST_LOOK 0
#else
#define LAST_LOOK (HEARD_MAX + 1)
#endif

#ifdef WAIT_IGNORES_DEVICE
#define LOSERS_WAIT 1
#else
#define LOSERS_WAIT (ACTS_MAX + 1)
#endif

mtype = { member, suspecting, asking, waiting, sending, verifying, alone };

mtype phase[2] = member;
byte timer[2], lands[2], deaf[2];
bool on[2] = true, reaches[2] = true, serves[2];
bool rings = true, outage_over, shared_switch, needless;

inline step(me) {
    if
    :: !on[me] || phase[me] == alone
    :: else ->
        if
        :: !rings || !on[1 - me] -> deaf[me] = HEARD_MAX + 1
        :: rings && on[1 - me] -> deaf[me] = 0
        :: rings && on[1 - me] && deaf[me] > 0 -> deaf[me]--
        fi;
        if
#ifndef DECISION_NEVER_EXPIRES
        :: deaf[me] == 0 -> phase[me] = member; timer[me] = 0
#endif
        :: else ->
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
                phase[me] = waiting; timer[me] = (on[1 - me] -> LAST_LOOK + me * LOSERS_WAIT : 0)
            :: else
            fi;
            if
            :: phase[me] == waiting && timer[me] == 0 -> phase[me] = sending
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

init {
    atomic {
        serves[0] = true;
        rings = false;
        if
        :: skip
        :: reaches[0] = false
        :: reaches[1] = false
        :: reaches[0] = false; reaches[1] = false
        :: reaches[0] = false; reaches[1] = false; shared_switch = true
        fi
    }
    do
    :: atomic {
        if
        :: skip
        :: rings = true; reaches[0] = true; reaches[1] = true; outage_over = true
        :: !shared_switch && !reaches[1] -> reaches[0] = true; reaches[1] = true
        fi;
        land(0); land(1); step(0); step(1)
    }
    od
}

ltl never_twice { [] !(serves[0] && serves[1]) }
ltl one_stays_on { [] (on[0] || on[1]) }
ltl switch_restart_fences_nobody { [] !needless }
ltl recovers { [] (outage_over -> <> [] ((serves[0] || serves[1]) && (on[0] && on[1] -> phase[0] == member && phase[1] == member))) }
