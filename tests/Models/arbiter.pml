/* Two nodes with watchdogs and an arbiter: grants, the lease, the takeover and the token of a history (ADR 0026).
 *
 * Time passes in ticks, in each of which both nodes act once, in either order. Both watchdogs are of the slowest kind.
 * tests/Models/check plants a fault by defining its name. */

#define LEASE 2
#define TIMEOUT 2
#define LONG 16
#define EVENTS 3
#define NOBODY 2

#ifdef LAST_KEEP_ALIVE_FORGOTTEN
#define BOUND (2 * TIMEOUT)
#else
#define BOUND (4 * TIMEOUT)
#endif

typedef Host {
    bool runs, is_alone, is_open, acted;
    byte timer, down_for, hung_for;
    byte may_feed;          /* ticks that are left of its last grant or lease */
    byte silence, held;     /* ticks since the last exchange with the other, and since it got the lease */
    byte token
}

Host host[2];
byte cut_for, events, outage;
bool has_cause, healthy_reset, old_history;

/* The arbiter's record, and for how long it has not changed. */
byte holder = NOBODY, token, age;

#define WORKS(i) (host[i].down_for == 0 && host[i].hung_for == 0)
#define TOGETHER (cut_for == 0 && WORKS(0) && WORKS(1))
#define DOWN(x) x = (x > 0 -> x - 1 : 0)
#define UP(x, limit) x = (x > limit -> x : x + 1)

#ifdef TOKEN_IGNORED
#define IS_CURRENT(i) true
#else
#define IS_CURRENT(i) (host[i].token == token)
#endif

#ifdef LEASE_WITH_HUNG_DISK
#define MAY_HOLD(i) IS_CURRENT(i)
#else
#define MAY_HOLD(i) (IS_CURRENT(i) && WORKS(i))
#endif

inline end_core(i, ticks) {
    host[i].timer = (host[i].is_open && host[i].timer > 0 -> 2 * TIMEOUT : host[i].timer);
    host[i].is_open = false;
    host[i].down_for = ticks;
    host[i].may_feed = 0;
    host[i].silence = 0;
    host[i].held = 0
}

inline lose_power(i, ticks) {
    host[i].timer = 0;
    host[i].runs = false;
    end_core(i, ticks)
}

inline release(i) {
    holder = (holder == i -> NOBODY : holder);
    host[i].held = 0
}

inline continue_alone(i) {
    token++;
    host[i].token = token;
    host[i].is_alone = true;
    release(i)
}

inline meet(i) {
    host[i].is_alone = false;
    host[i].token = token;
    host[i].silence = 0
}

inline apart(i) {
    if
    :: host[i].is_alone && IS_CURRENT(i) && WORKS(i) -> host[i].may_feed = LEASE; host[i].runs = true
    :: !host[i].is_alone && MAY_HOLD(i) && (holder != 1 - i || age > LEASE) ->
        host[i].held = (holder == i -> host[i].held : 0);
        holder = i;
        age = 0;
        host[i].may_feed = LEASE;
        if
        :: WORKS(i) && host[i].silence > LEASE + BOUND && host[i].held > BOUND ->
            old_history = host[i].token != token;
            continue_alone(i)
        :: else
        fi
    :: else -> release(i)
    fi
}

inline act(i) {
    host[i].acted = true;
    if
    :: host[i].down_for > 0
    :: TOGETHER ->
        meet(0);
        meet(1);
        release(i);
        host[i].may_feed = LEASE;
        host[i].runs = host[i].runs || !host[1 - i].runs
    :: else -> apart(i)
    fi;
    if
    :: host[i].may_feed > 0 -> host[i].is_open = true; host[i].timer = 2 * TIMEOUT
    :: else
    fi
}

inline tick(i) {
    host[i].acted = false;
    if
    :: host[i].down_for == 0 ->
        UP(host[i].silence, LEASE + BOUND);
        UP(host[i].held, BOUND)
    :: else -> DOWN(host[i].down_for)
    fi;
    DOWN(host[i].may_feed);
    DOWN(host[i].hung_for);
    if
    :: host[i].timer == 1 -> healthy_reset = healthy_reset || !has_cause && WORKS(i); lose_power(i, 2)
    :: else -> DOWN(host[i].timer)
    fi
}

inline pass_time() {
    tick(0);
    tick(1);
    DOWN(cut_for);
    UP(age, LEASE);
    outage = (events > 1 || host[0].runs || host[1].runs -> 0 : outage + 1)
}

inline event(i) {
    has_cause = events > 0;
    events++;
    if
    :: cut_for = 2
    :: cut_for = 2 * LONG; has_cause = true
    :: host[i].hung_for = LONG
    :: end_core(i, LONG)
    :: lose_power(i, LONG)
    :: WORKS(i) && host[1 - i].down_for > 0 && !host[1 - i].runs -> continue_alone(i)     /* mkctl recover */
    fi
}

init {
    atomic { act(0); act(1) };
    do
    :: atomic { !host[0].acted -> act(0) }
    :: atomic { !host[1].acted -> act(1) }
    :: atomic { host[0].acted && host[1].acted -> pass_time() }
    :: atomic { events < EVENTS -> event(0) }
    :: atomic { events < EVENTS -> event(1) }
    od
}

ltl never_twice { [] !(host[0].runs && host[1].runs) }
ltl never_an_old_history { [] !old_history }
ltl no_needless_harm { [] !healthy_reset }
ltl recovers { <> [] (TOGETHER && !host[0].is_alone && !host[1].is_alone && (host[0].runs || host[1].runs)) }
/* One fault is survived before it ends. */
ltl takes_over { [] (outage < LONG) }
