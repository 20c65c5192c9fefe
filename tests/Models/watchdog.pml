/* A node that only its watchdog can fence, and the leader of a quorum (ADRs 0026 and 0048).
 *
 * Time passes in ticks. In each, the node and the leader act once, in either order, and faults and an operator's
 * commands come in between. The store is one set of variables, which the node reaches only while it is not cut off.
 * tests/Models/check plants a fault by defining its name. */

#define GRANT 5
#define TIMEOUT 3
#define EVENTS 3

#ifdef NO_GRACE_PERIOD
#define GRACE 0
#else
#define GRACE 2
#endif

#if defined(ONE_EXPIRY_ASSUMED)
#define WAIT (GRANT + TIMEOUT + 1)
#elif defined(LAST_KEEP_ALIVE_FORGOTTEN)
#define WAIT (GRANT + 2 * TIMEOUT + 1)
#else
#define WAIT (GRANT + 4 * TIMEOUT + 1)
#endif

#ifdef PRETIMEOUT_KEPT
#define COUNTDOWN 1
#else
#define COUNTDOWN (expiries * TIMEOUT)
#endif

mtype = { Online, Unclean, Fenced };

/* The world. `timer` is 0 while the watchdog is stopped. */
byte expiries, timer, cut_for, down_for, events;
bool runs_here = true, runs_elsewhere, keep_alive_fails, has_cause;

/* The node's core. `is_member` says that the member record names this core's epoch. */
byte grant = GRANT;
bool is_open = true, is_member = true, is_withdrawn, knows_fenced, gave_up;

/* The store, and the leader. */
mtype state = Online;
bool reports_watchdog = true;
byte maintenance_for, silence, wait;

bool node_acted, leader_acted;

#define IN_TOUCH (cut_for == 0 && down_for == 0)
#define DOWN(x) x = (x > 0 -> x - 1 : 0)

inline end_core(ticks) {
    /* Closing the device without stopping it is a keep-alive. */
    timer = (is_open && timer > 0 -> COUNTDOWN : timer);
    down_for = ticks;
    grant = 0;
    is_open = false;
    is_member = false;
    is_withdrawn = false;
    knows_fenced = false
}

inline node() {
    if
    :: IN_TOUCH && is_member && state == Online && !is_withdrawn ->
        grant = GRANT;
        runs_here = runs_here || !runs_elsewhere
#ifndef FENCED_NODE_KEEPS_FEEDING
    :: IN_TOUCH && is_member && state == Fenced -> knows_fenced = true
#endif
    :: else
    fi;
    if
    :: keep_alive_fails ->
#ifdef FAILED_KEEP_ALIVE_ENDS_FEEDING
        gave_up = true;
#endif
        keep_alive_fails = false
    :: !keep_alive_fails && !gave_up && (grant > 0 || is_open && !runs_here && !knows_fenced) ->
        is_open = true;
        timer = COUNTDOWN
    :: else
    fi;
    reports_watchdog = (IN_TOUCH -> is_open && !is_withdrawn : reports_watchdog);
    if
    :: is_withdrawn -> timer = 0; end_core(2 * WAIT)
    :: else
    fi
}

inline leader() {
    silence = (IN_TOUCH -> 0 : (silence > GRACE -> silence : silence + 1));
    if
    :: state == Online && silence > GRACE -> state = Unclean
    :: state == Unclean && wait == 0 && reports_watchdog && maintenance_for == 0 -> wait = WAIT + 1
    :: wait == 1 -> wait = 0; state = Fenced; runs_elsewhere = true
    :: IN_TOUCH && wait == 0 && (!is_member || state == Unclean) ->
        /* A core joins by its report, which replaces that of the last one. */
        reports_watchdog = is_open && !is_withdrawn;
        is_member = true;
        state = Online
    :: else
    fi
}

inline tick() {
    DOWN(grant);
    DOWN(cut_for);
    DOWN(down_for);
    DOWN(maintenance_for);
    wait = (wait > 1 -> wait - 1 : wait);
    if
    :: timer == 1 -> timer = 0; runs_here = false; end_core(4)
    :: else -> DOWN(timer)
    fi
}

inline stop_core() {
    if
#ifdef DISARMS_WHILE_FENCED
    :: IN_TOUCH ->
#else
    :: IN_TOUCH && state == Online ->
#endif
        reports_watchdog = false;
        is_withdrawn = true
    :: else -> timer = (is_open && !runs_here -> 0 : timer); end_core(2 * WAIT)
    fi
}

inline event() {
    /* Two small faults can add up to a large one. */
    has_cause = events > 0;
    events++;
    if
    :: cut_for = 2
    :: keep_alive_fails = true
    :: maintenance_for = GRANT
    :: has_cause = true;
        if
        :: cut_for = GRANT
        :: cut_for = 2 * WAIT
        :: end_core(1)
        :: end_core(2 * WAIT)
        :: stop_core()
        :: state == Online -> state = Unclean                                     /* mkctl fence */
        :: state == Unclean && down_for > 0 && !runs_here ->                      /* mkctl fence confirm */
            state = Fenced;
            runs_elsewhere = true
        :: wait = 0; silence = 0                                                  /* another leader */
        fi
    fi
}

init {
    select(expiries : 1 .. 2);
    timer = COUNTDOWN;
    do
    :: atomic { !node_acted -> node_acted = true; node() }
    :: atomic { !leader_acted -> leader_acted = true; leader() }
    :: atomic { node_acted && leader_acted -> node_acted = false; leader_acted = false; tick() }
    :: atomic { events < EVENTS -> event() }
    /* A node whose grant runs out tries to stop its service, which may fail. */
    :: atomic { runs_here && down_for == 0 && grant <= 1 && (cut_for > 0 || state != Online) -> runs_here = false }
    od
}

ltl never_twice { [] !(runs_here && runs_elsewhere) }
ltl no_needless_harm { [] (has_cause || state == Online && runs_here) }
ltl recovers { <> [] (state == Online && is_member && (runs_here || runs_elsewhere)) }
