using Microkernel.Api.Jobs;
using Microkernel.Kernel.State;
using Microkernel.Security.Sealing;
using Microkernel.V1;
using DataKey = Microkernel.Security.Sealing.DataKey;

namespace Microkernel.Core.Tests.Jobs;

public sealed class SealedPatchesTests
{
    [Fact]
    public void Patch_WhileItRuns_IsStoredWithoutReadableArguments()
    {
        var vault = new SecretVault(new DataKeyRing([DataKey.Create(1)]));
        var patch = new PatchJob { Command = { "register", "--key=hunter2" }, RebootCommand = "reboot hunter2" };
        var job = new Job { Id = 1, Spec = new() { Patch = patch } };

        var stored = vault.Seal(job);

        Assert.DoesNotContain("hunter2", $"{stored}", StringComparison.Ordinal);
        Assert.Equal(job, vault.Open(stored));
    }
}
