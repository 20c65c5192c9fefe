#!/usr/bin/env python3
"""usage: guest_and_patch.py GUEST POOL IMAGE COMMAND...

Creates a guest, waits until it runs, then runs the command on each host in turn and reboots it.
Set MICROKERNEL_SERVER to HOST:PORT, MICROKERNEL_CA to the cluster's ca.crt and MICROKERNEL_TOKEN to an admin's token.
"""
import os
import sys
import time
from pathlib import Path

import grpc
from microkernel.v1 import job_pb2, job_pb2_grpc, object_service_pb2, object_service_pb2_grpc
from microkernel.v1 import operation_pb2, operation_pb2_grpc, recipe_pb2, recipe_pb2_grpc


def create_guest(channel, name, pool, image, size="20G", memory="2G", **options):
    disks = [{"pool": pool, "size": size}]
    guest = recipe_pb2.GuestRecipe(name=name, memory=memory, image=image, disks=disks, **options)
    made = recipe_pb2_grpc.RecipeServiceStub(channel).Expand(recipe_pb2.ExpandRequest(guest=guest))
    if made.mistakes:
        sys.exit("\n".join(f"{mistake.field}: {mistake.message}" for mistake in made.mistakes))
    object_service_pb2_grpc.ObjectServiceStub(channel).Apply(object_service_pb2.ApplyRequest(objects=made.objects))
    goal = operation_pb2.WaitRequest(started=name, timeout={"seconds": 3600})
    outcome = operation_pb2_grpc.OperationServiceStub(channel).Wait(goal)
    if not outcome.reached:
        sys.exit("\n".join([outcome.missing, *outcome.obstacles]))


def patch(channel, **options):
    jobs = job_pb2_grpc.JobServiceStub(channel)
    job = jobs.StartJob(job_pb2.StartJobRequest(spec={"patch": options})).job
    while job.state == job_pb2.JOB_STATE_RUNNING:
        try:
            # Without a deadline, a server that loses its power would leave the stream open for ever.
            for news in jobs.WatchJob(job_pb2.WatchJobRequest(id=job.id), timeout=30):
                for note in news.job.notes[len(job.notes):]:
                    print(note.message, flush=True)
                job = news.job
        except grpc.RpcError as error:
            if error.code().name not in ("UNAVAILABLE", "CANCELLED", "DEADLINE_EXCEEDED"):
                raise
            time.sleep(2)  # This node reboots too. The job continues without it.
    if job.state != job_pb2.JOB_STATE_SUCCEEDED:
        sys.exit("\n".join([job.failure.message, *job.failure.details, job.situation]))


if __name__ == "__main__":
    if len(sys.argv) < 5:
        sys.exit(__doc__)
    credentials = grpc.composite_channel_credentials(
        grpc.ssl_channel_credentials(Path(os.environ["MICROKERNEL_CA"]).read_bytes()),
        grpc.access_token_call_credentials(os.environ["MICROKERNEL_TOKEN"]))
    with grpc.secure_channel(os.environ["MICROKERNEL_SERVER"], credentials) as cluster:
        create_guest(cluster, *sys.argv[1:4])
        patch(cluster, command=sys.argv[4:])
