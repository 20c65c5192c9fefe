# What `mkctl migrate` does on a host of Pacemaker. It is sent with each call and runs as root; each verb may be repeated.
#
# usage: TURN VERB [ARGUMENT...]     TURN is CLUSTER:NUMBER, or - for a command that only looks
set -eu
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C
turn=$1 verb=$2
shift 2

# While this exists neither unit starts. It lists the units that were enabled.
off=/etc/microkernel/pacemaker-off
# The helpers of corosync that ran: they stop with it, and pcs starts them also where they are not enabled.
helpers=/etc/microkernel/corosync-helpers
units='pacemaker corosync-qdevice corosync-notifyd corosync'
conf=/etc/corosync/corosync.conf
stand_in=/usr/lib/microkernel/ClusterTools/crm_attribute

fail() {
    echo "$1"
    exit 1
}

# A verb outlives the mkctl that sent it. So one runs at a time, and none after one of a later turn.
if [ "$turn" != - ]; then
    last=/run/microkernel/migrate-${turn%:*}
    exec 9>>/run/microkernel/migrate.lock
    flock 9
    [ "${turn#*:}" -ge "$(cat "$last" 2>/dev/null || echo 0)" ] || fail "a later 'mkctl migrate' has begun, as $last says"
    echo "${turn#*:}" >"$last"
fi

runs() {
    case $(systemctl is-active "$1") in
    inactive | failed) return 1 ;;
    esac
}

# Not `crmadmin --dc_lookup`, which never ends when it is asked before an election.
is_idle() {
    leader=$(crm_mon --output-as=xml | sed -n 's/.*<current_dc .* name="\([^"]*\)".*/\1/p')
    [ -n "$leader" ] && timeout 10 crmadmin --status "$leader" | grep -q S_IDLE
} 2>/dev/null

section() { printf '\n--- microkernel %s\n' "$1"; }

look() {
    [ -d /run/systemd/system ] && command -v cibadmin >/dev/null || return 0
    echo installed
    ! runs pacemaker || echo running
    ! runs sbd || echo sbd
    [ ! -e $off ] || echo off
    [ "$(systemctl show --property KillMode pacemaker)" = KillMode=process ] || echo kills
    [ -z "$(ls /sys/kernel/dlm 2>/dev/null)" ] && ! pgrep -x dlm_controld >/dev/null || echo dlm
    ! grep -Ehs '^[^#]*(crm|stonith_admin)-fence-peer' /etc/drbd.conf /etc/drbd.d/*.conf /etc/drbd.d/*.res | grep -qv $off || echo drbd
    ! grep -qs '^watchdog:.*/' /etc/microkernel/microkerneld.yaml || echo watchdog
    [ -x $stand_in ] && [ -d /run/microkernel/ocf/told ] || echo no-agents
    [ ! -e /etc/kdump.conf ] || grep -q '^[[:space:]]*fence_kdump_nodes' /etc/kdump.conf || echo kdump
    # Only the names: values may be passwords.
    cat /etc/sysconfig/pacemaker /etc/default/pacemaker 2>/dev/null |
        sed -En '/^\s*(PCMK_|VALGRIND_|MALLOC_|G_SLICE|SBD_)/d; s/^\s*(\w+)=.*/variable \1/p'
    sed -n 's/^[[:space:]]*mcastport:[[:space:]]*\([0-9]*\).*/port \1/p' $conf
}

read_state() {
    idle=yes
    is_idle || idle=no
    # Both fail while Pacemaker starts.
    cib=$(cibadmin --query 2>/dev/null) && status=$(crm_mon --output-as=xml --inactive 2>/dev/null) || return 0
    is_idle || idle=no
    section idle; echo $idle
    section cib; printf '%s\n' "$cib"
    section status; printf '%s\n' "$status"
    section corosync; cat $conf
    section hosts; sed -n 's/^[[:space:]]*ring[0-7]_addr:[[:space:]]*\([^:]*[A-Za-z][^:]*\)$/\1/p' $conf | xargs -r getent hosts || :
}

# [NODE]: prints the transition that Pacemaker would run out of maintenance, and if that node were lost
plan() {
    work=$(mktemp -d)
    trap 'rm -r "$work"' EXIT
    cibadmin --query >"$work/cib.xml"
    CIB_file=$work/cib.xml crm_attribute --type crm_config --name maintenance-mode --update false
    crm_simulate --xml-file "$work/cib.xml" --run --save-graph "$work/graph.xml" ${1:+--node-fail "$1"} >/dev/null
    section graph; cat "$work/graph.xml"
}

stop_pacemaker() {
    ! runs pacemaker || [ "$(crm_attribute --type crm_config --name maintenance-mode --query --quiet)" = true ] ||
        fail "Pacemaker is not in maintenance, so its stop would stop the resources"
    if [ ! -e $off ]; then
        for unit in $units; do ! systemctl --quiet is-enabled $unit 2>/dev/null || echo $unit; done >$off.new
        for unit in corosync-qdevice corosync-notifyd; do ! runs $unit || echo $unit; done >$helpers
        sync $off.new $helpers
        mv $off.new $off
    fi
    # Not `systemctl mask`: a masked unit loses KillMode=process, and what agents have started is in its control group.
    for unit in pacemaker corosync; do
        folder=/etc/systemd/system/$unit.service.d
        mkdir -p $folder
        printf '%s\n' "# Microkernel manages the resources; 'mkctl migrate roll-back' gives them back." \
            '[Unit]' "AssertPathExists=!$off" >$folder/microkernel.conf
        sync $folder/microkernel.conf $folder
    done
    sync ${off%/*} /etc/systemd/system
    xargs -r systemctl --quiet disable <$off
    systemctl daemon-reload
    systemctl stop pacemaker
    ! cibadmin --query >/dev/null 2>&1 || fail "Pacemaker still answers after its unit has stopped"
}

start_pacemaker() {
    # The ocf driver notices the maintenance only after some seconds.
    rm -f /etc/microkernel/guarded-units/pacemaker.service
    for unit in pacemaker corosync; do
        rm -f /etc/systemd/system/$unit.service.d/microkernel.conf
        rmdir /etc/systemd/system/$unit.service.d 2>/dev/null || :
    done
    # Pacemaker writes its drop-in only when it starts a unit itself, and removes it by this name.
    for ours in /run/systemd/system/*.d/zzz-microkernel.conf; do
        [ -e "$ours" ] || continue
        sed 's/^Before=.*/Before=pacemaker.service/' "$ours" >"${ours%/*}/50-pacemaker.conf"
        rm "$ours"
    done
    systemctl daemon-reload
    [ ! -e $off ] || xargs -r systemctl --quiet enable --now <$off
    systemctl start corosync pacemaker
    [ ! -e $helpers ] || xargs -r systemctl start <$helpers
    rm -f $off $helpers
}

# TOOL NODE [SECTION NAME VALUE]...
set_attributes() {
    tool=$1 node=$2
    shift 2
    while [ $# -gt 0 ]; do
        if [ "$1" = crm_config ]; then of=; else of=--node=$node; fi
        "$tool" --type "$1" $of --name="$2" --update="$3"
        shift 3
    done
}

case $verb in
look) look ;;
read) read_state ;;
plan) plan "$@" ;;
maintenance) crm_attribute --type crm_config --name maintenance-mode --update "$1" ;;
stop-pacemaker) stop_pacemaker ;;
stop-corosync) systemctl stop corosync ;;
start) start_pacemaker ;;
set-theirs) set_attributes crm_attribute "$@" ;;
set-ours)
    export MICROKERNEL_OCF_STATE=/run/microkernel/ocf MICROKERNEL_OCF_FACTS=/dev/null OCF_RESKEY_CRM_meta_on_node="$1"
    set_attributes $stand_in "$@"
    ;;
*) fail "no such verb: $verb" ;;
esac
