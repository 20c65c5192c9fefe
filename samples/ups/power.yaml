# Each node asks NUT for the state of its UPS, and sets its health: green on mains, yellow on battery. While NUT does
# not answer, the last value stays. README.md has the Cluster's settings that go with it.
kind: Resource
metadata: { name: power }
spec:
  agent: ocf:heartbeat:anything
  parameters:
    # The agent runs its hook only beside a process.
    binfile: /bin/sleep
    cmdline_options: infinity
    # The delay lets all nodes notice an outage of the whole room before anything moves.
    monitor_hook: >-
      ups=$(awk '$1 == "MONITOR" { print $2; exit }' /etc/nut/upsmon.conf);
      case " $(timeout 5 upsc "$ups" ups.status) " in
      *" OB "*) attrd_updater --name '#health-power' --update yellow --delay 20 ;;
      *" OL "*) attrd_updater --name '#health-power' --update green --delay 20 ;;
      esac
  operations:
    - { operation: monitor, interval: 5s }
  clone: {}
