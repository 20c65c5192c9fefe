# What the stand-ins for Pacemaker's tools share. Agents call them as they call the originals; they know the cluster by
# files that the driver keeps:
#   told/NODE:NAME    what agents on this node set, a line each: the number of the change, the seconds to dampen, 1 where it
#                     lasts; the rest is the value, empty where it was deleted
#   held/ID/NODE:NAME  a score that counts when the running monitor has ended (HeldScores.cs): "SECONDS LASTS VALUE"
#   facts/RESOURCE    what the cluster knew when the resource's last operation began: first "taken NUMBER", the last change
#                     of told/ that it has seen, then "node NAME ID online|offline STATE" and "attribute NODE NAME VALUE"
#   questions/PID.KIND  asks the driver for the present state, with the KIND nodes or resources; gone when it is answered
#   answer.KIND       like the facts, but nodes may be unclean, with "cluster NAME VALUE", and with "resource NAME AGENT",
#                     "meta RESOURCE NAME VALUE", "parameter RESOURCE NAME VALUE" and "state RESOURCE NODE STATE". It is
#                     empty if the core does not answer.
state=${MICROKERNEL_OCF_STATE:-/run/microkernel/ocf}
self=${OCF_RESKEY_CRM_meta_on_node-}
facts=${MICROKERNEL_OCF_FACTS-}
told=$state/told
held=${MICROKERNEL_OCF_HELD-}
known=''

# Exit codes as the originals have them.
NOT_CONNECTED=102
NO_SUCH=105
USAGE=64
UNIMPLEMENTED=3

fail() {
    echo "$(basename "$0"): $2" >&2
    exit "$1"
}

# what [instead]: for what only Pacemaker's own daemons could answer; a tool may set $instead for all of its refusals
unanswered() {
    set -- "$1" "${2-${instead-}}"
    fail $UNIMPLEMENTED "$1 is not answered: this cluster runs Microkernel, not Pacemaker${2:+; see '$2'}"
}

# short long argument...: prints the arguments as getopt(1) reads them, for eval: -Gq, -nNAME, --name=NAME and --quer become
# words of their own, and "--" ends the options
options() {
    short=$1 long=$2
    shift 2
    getopt -n '' -o "$short" -l "$long" -- "$@" 2>/dev/null && return
    unanswered "a command with$(getopt -Q -n '' -o "$short" -l "$long" -- "$@" 2>&1 | head -n 1 | cut -c 2-)"
}

# argument...: refuses words after the options. The originals ignore empty ones, and SAP HANA's agents pass such.
no_more() {
    shift
    for word; do [ -z "$word" ] || unanswered "'$word'"; done
}

# nodes|resources: reads the present state into $known. If there is no answer, an agent gets the facts of its operation.
ask() {
    [ -z "$known" ] || return 0
    question=$state/questions/$$.$1 tries=500
    if true 2>/dev/null >"$question"; then
        while [ -e "$question" ] && [ $((tries -= 1)) -gt 0 ]; do sleep 0.01; done
        if [ -e "$question" ]; then rm -f "$question"; else known=$(cat "$state/answer.$1"); fi
    fi
    case $known in
    taken*) self=${self:-$(fact cluster self)}; return ;;
    esac
    [ -n "$facts" ] || fail $NOT_CONNECTED "the cluster does not answer: this takes root, a running core, and an OCF resource"
    known=$(
        cat "$facts" 2>/dev/null
        echo "cluster quorum 0"
        echo "resource $OCF_RESOURCE_INSTANCE ocf:$OCF_RESOURCE_PROVIDER:$OCF_RESOURCE_TYPE"
        echo "meta $OCF_RESOURCE_INSTANCE promotable ${OCF_RESKEY_CRM_meta_promotable-}"
        echo "meta $OCF_RESOURCE_INSTANCE globally-unique ${OCF_RESKEY_CRM_meta_globally_unique-}"
        awk '$1 == "node" && $5 ~ /Started|Promoted|Failed/ { print "state", ENVIRON["OCF_RESOURCE_INSTANCE"], $2, $5 }' \
            "$facts" 2>/dev/null
    )
}

# word...: prints the rest of the first line of $known that begins with these words; fails where there is none
fact() {
    MK_WORDS="$* " search 'index($0, ENVIRON["MK_WORDS"]) == 1 && !found++ { print substr($0, length(ENVIRON["MK_WORDS"]) + 1) }
        END { exit !found }'
}

# argument...: runs awk on $known
search() {
    printf '%s\n' "$known" | awk "$@"
}

# The cluster calls "promotion:RESOURCE" what Pacemaker calls "master-RESOURCE".
attribute_name() {
    case $1 in
    '') fail $USAGE "no attribute is named" ;;
    */*) fail $USAGE "attribute '$1': expected a name without '/'" ;;
    master-*) echo "promotion:${1#master-}" ;;
    *) echo "$1" ;;
    esac
}

# node: prints the name of a node that a command may be about
node_name() {
    case $1 in
    '' | auto | localhost) echo "$self" ;;
    */* | *:*) fail $USAGE "node '$1': expected the name of a node" ;;
    *) echo "$1" ;;
    esac
}

# node: whether the cluster has it. The facts spare most calls a question, and the oldest cores name no node in them.
is_node() {
    [ "$1" != "$self" ] || return 0
    cut -d ' ' -f 1,2 "$facts" 2>/dev/null | grep -qxF "node $1" && return
    ask nodes
    fact node "$1" >/dev/null || [ -z "$(nodes)" ]
}

# node name value [seconds [1]]; an empty value deletes
set_attribute() {
    hold_score "$@" && return
    # The driver that made the folder may be an older one.
    mkdir -p "$told" && (
        # Numbers rise in the order in which values come to count, whichever agent set them.
        flock 9 || exit 1
        number=''
        [ ! -e "$told/.number" ] || read -r number <"$told/.number"
        # Where the folder was emptied, the cluster may still know high numbers: the clock's are higher.
        number=$((${number:-$(date +%s%6N)} + 1))
        echo "$number" >"$told/.number" &&
            printf '%s\n%s\n%s\n%s' "$number" "${4:-0}" "${5:-0}" "$3" >"$told/.new" &&
            mv -f "$told/.new" "$told/$1:$2"
    ) 9>"$told/.lock"
}

# The arguments of set_attribute; fails unless the value is held. A score that forbids a promotion never is: pgsql sets one
# just before it lets the primary continue alone.
hold_score() {
    [ -d "$held" ] && [ "$1" != "$self" ] || return 1
    case $2=${3#+} in
    promotion:*=[1-9I]*) echo "${4:-0} ${5:-0} $3" 2>/dev/null >"$held/$1:$2" && return ;;
    esac
    rm -f "$held/$1:$2"
    return 1
}

release_scores() {
    mv "$held" "$held.ended" && cd "$held.ended" || return
    for score in *; do
        read -r delay lasting value <"$score" && set_attribute "${score%%:*}" "${score#*:}" "$value" "$delay" "$lasting"
    done
    rm -r "$held.ended"
}

# node name: prints the newest value; fails where there is none. What was set here counts until the cluster has seen it:
# from then on other nodes may have set another.
get_attribute() {
    number=0
    taken=$(fact taken) || taken=0
    [ ! -e "$told/$1:$2" ] || read -r number <"$told/$1:$2"
    if [ -n "$held" ] && [ -e "$held/$1:$2" ]; then
        read -r _ _ value <"$held/$1:$2"
    elif [ "$number" -gt "$taken" ]; then
        value=$(tail -n +4 "$told/$1:$2")
    else
        # A name that begins so is of all nodes.
        value=$(MK_NODE=$1 MK_NAME=$2 search '
            $1 == "attribute" && $3 == ENVIRON["MK_NAME"] && ($2 == ENVIRON["MK_NODE"] || $3 ~ /^cluster:/) && !found++ {
                sub(/^[^ ]+ [^ ]+ [^ ]+ /, ""); print }')
    fi
    [ -n "$value" ] && printf '%s\n' "$value"
}

# Names of all nodes, or of those that are online.
nodes() {
    search -v only="${1-}" '$1 == "node" && (only == "" || $4 == only) { print $2 }'
}

# "5s", "500ms", "2min" or "5": prints whole seconds, rounded up
seconds() {
    number=${1%%[a-z]*}
    case ${number:-x} in *[!0-9]*) fail $USAGE "delay '$1': expected a number and a unit" ;; esac
    case $1 in
    *ms | *msec) echo $(((number + 999) / 1000)) ;;
    *m | *min) echo $((number * 60)) ;;
    *h | *hr) echo $((number * 3600)) ;;
    *) echo "$number" ;;
    esac
}
