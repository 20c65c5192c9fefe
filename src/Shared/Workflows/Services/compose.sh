#!/bin/sh
# The agent ocf:heartbeat:docker-compose calls this in place of docker-compose, and monitors what "ps" prints.
set -eu
project=@PROJECT@
directory='@DIRECTORY@'
replicated=@REPLICATED@
here=$(dirname "$0")

compose() {
    [ ! -e "$here/environment" ] || set -- --env-file "$here/environment" "$@"
    docker compose --project-name "$project" --project-directory "$directory" --file "$here/compose.yaml" "$@"
}

containers() {
    docker ps --all --quiet --filter "label=com.docker.compose.project=$project"
}

# Prints the paths in the containers whose data a failover would leave behind.
stranded() {
    format='{{range .Mounts}}{{if .RW}}{{.Type}}|{{.Source}}|{{.Destination}}{{println}}{{end}}{{end}}'
    containers | xargs --no-run-if-empty docker inspect --format "$format" | while IFS='|' read -r type source path; do
        case $type:$replicated:$source/ in volume:* | bind:no:"$directory"/*) printf '%s ' "$path" ;; esac
    done
}

refuse() {
    echo "ocf-exit-reason:$1" >&2
    exit 1
}

# The agent takes a failed "ps" or "down" to mean that nothing runs. So they are repeated until its timeout.
case " $* " in
*" up "*)
    mkdir -p "$directory"
    compose up --no-start --no-build --pull never --remove-orphans ||
        refuse "Compose cannot create the containers: the file is wrong, or this host lacks an image"
    paths=$(stranded)
    [ -z "$paths" ] ||
        refuse "the data in ${paths}would stay on this host: mount a relative path on a replicated volume, or a tmpfs"
    # Docker would otherwise start them at a boot, while they run on another host.
    containers | xargs docker update --restart no >/dev/null
    compose up --detach --no-recreate --no-build --pull never
    ;;
*" ps "*)
    command -v docker >/dev/null || exit 0
    until found=$(containers); do sleep 1; done
    # A container that has ended with 0 has done its work.
    echo "$found" | xargs --no-run-if-empty docker inspect \
        --format '{{if or .State.Running (ne .State.ExitCode 0)}}{{.Id}}{{end}}' | sed '/^$/d'
    ;;
*" down "*)
    # Without the file, which may have changed since the start.
    cd /
    command -v docker >/dev/null || exit 0
    until found=$(containers) && [ -z "$found" ]; do
        docker compose --project-name "$project" down --remove-orphans || sleep 1
    done
    ;;
*)
    exec docker compose "$@"
    ;;
esac
