using Google.Protobuf;
using Grpc.Core;
using Microkernel.Kernel.State;
using Microkernel.V1;

namespace Microkernel.Api.Jobs;

/// <summary>Encrypts a running patch's commands like a Secret, as the store's history goes into backups.</summary>
internal static class SealedPatches
{
    /// <summary>No Secret can have this name.</summary>
    private const string Name = "(job)";

    public static Job Seal(this SecretVault vault, Job job)
    {
        if (job.Spec.Patch is not { } patch)
        {
            return job;
        }

        var clear = patch.ToByteString().ToBase64();
        var text = vault.Seal(Name, $"{job.Id}", clear);
        var stored = new PatchJob { Command = { text }, Nodes = { patch.Nodes }, RebootCommand = "false" };
        return text == clear ? job : new Job(job) { Spec = { Patch = stored } };
    }

    public static Job Open(this SecretVault vault, Job job)
    {
        if (job.Spec.Patch?.Command is not [var text])
        {
            return job;
        }

        try
        {
            var clear = vault.Open(Name, $"{job.Id}", text);
            return clear == text
                ? job
                : new Job(job) { Spec = { Patch = PatchJob.Parser.ParseFrom(ByteString.FromBase64(clear)) } };
        }
        catch (RpcException)
        {
            // Its key is gone. The job can still be listed and cancelled, and fails at its next command.
            return job;
        }
    }
}
