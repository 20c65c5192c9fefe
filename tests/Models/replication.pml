/*
 * One DRBD volume on two hosts whose replication link fails and returns, while their cores can talk or one host is off.
 * Volumes do not depend on each other, and either host may be the primary, so this covers primaries on both hosts.
 * A host may lose its power between any two steps, and may return alone. The cluster promotes a copy only while no other
 * may be primary. A request to outdate a copy may arrive at any later time, and so may its answer.
 */
#define WRITES_MAX 2
#define FAULTS_MAX 4

mtype = { UpToDate, Consistent, Outdated, idle, asking, answered };

mtype disk[2] = UpToDate, handler[2] = idle;
bool on[2] = true, linked[2] = true, primary[2], writes_alone[2], request_to[2], is_stale[2];
bool cable = true, outdated_on_disk[2], lost, needless;
byte data[2], acknowledged, faults = FAULTS_MAX;

#ifdef CONSISTENT_IS_PROMOTED
#define may_be_promoted (disk[me] != Outdated)
#else
#define may_be_promoted (disk[me] == UpToDate)
#endif

inline ask(me) {
    handler[me] = asking; is_stale[me] = false
}

inline power_off(host) {
    on[host] = false; primary[host] = false; linked[host] = false; writes_alone[host] = false;
    handler[host] = idle; request_to[host] = false
}

inline write(me) {
    lost = lost || data[me] != acknowledged;
    acknowledged++;
    data[me] = acknowledged
}

inline step(me) {
    if
    /* The cluster moves the role. Without a connection, DRBD runs the handler before the first write. */
    :: on[me] && !primary[0] && !primary[1] && may_be_promoted ->
        primary[me] = true; disk[me] = UpToDate;
        lost = lost || data[me] != acknowledged;
        if :: !linked[me] && !writes_alone[me] -> ask(me) :: else fi
    :: primary[me] && handler[me] == idle -> primary[me] = false

    :: primary[me] && acknowledged < WRITES_MAX && cable && linked[0] && linked[1] ->
        write(me); data[1 - me] = acknowledged
    :: primary[me] && acknowledged < WRITES_MAX && writes_alone[me] -> write(me)

    /* Each side notices the loss at a time of its own. */
    :: linked[me] && (!cable || !linked[1 - me]) ->
        linked[me] = false;
#ifdef OLD_ANSWER_COUNTS
        if :: primary[me] && handler[me] != answered -> ask(me) :: else fi
#else
        if :: primary[me] -> ask(me) :: else fi
#endif

    :: handler[me] == asking && on[1 - me] -> request_to[1 - me] = true
#ifdef SILENCE_SUFFICES
    :: handler[me] == asking && request_to[1 - me] -> handler[me] = answered
#endif
    /* It is verified off, and returns as Consistent at best. */
    :: handler[me] == asking && !on[1 - me] -> handler[me] = answered
#ifdef LINK_IS_FENCED
    :: handler[me] == asking && on[1 - me] -> needless = true; power_off(1 - me)
#endif
    :: request_to[me] ->
        request_to[me] = false;
        if
        :: !linked[me] && !primary[me] ->
            disk[me] = Outdated;
            if :: outdated_on_disk[me] = true :: skip fi;
            if :: handler[1 - me] == asking -> handler[1 - me] = answered :: else fi
        :: else
        fi

    /* DRBD ignores an answer from before a connection. */
    :: handler[me] == answered ->
        handler[me] = idle;
#ifdef OLD_ANSWER_COUNTS
        writes_alone[me] = !linked[me]
#else
        writes_alone[me] = !linked[me] && !is_stale[me]
#endif

    :: on[me] && faults > 0 -> faults--; power_off(me)
    :: !on[me] -> on[me] = true; disk[me] = (outdated_on_disk[me] -> Outdated : Consistent)
    fi
}

/* The two compare their data, and the newer is copied. */
inline meet(me) {
    linked[me] = true; disk[me] = UpToDate; outdated_on_disk[me] = false; writes_alone[me] = false;
    data[me] = (data[1 - me] > data[me] -> data[1 - me] : data[me]);
    is_stale[me] = true;
    if :: handler[me] == asking -> handler[me] = idle :: else fi
}

init {
    do
    :: atomic { step(0) }
    :: atomic { step(1) }
    :: atomic { cable && faults > 0 -> faults--; cable = false }
    :: atomic { !cable -> cable = true }
    :: atomic { cable && on[0] && on[1] && !linked[0] && !linked[1] -> meet(0); meet(1) }
    od
}

ltl no_write_is_lost { [] !lost }
ltl no_needless_harm { [] !needless }
