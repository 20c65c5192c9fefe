using Microkernel.Driver.V1;
using Microkernel.Kernel.Fencing;
using Microkernel.V1;
using FenceResponse = Microkernel.Driver.V1.FenceResponse;

namespace Microkernel.Core.Tests.Fencing;

/// <summary>What an answer to OFF proves, and what a level proves.</summary>
public class FenceStepResultTests
{
    private static readonly FencingStep Step = new() { Device = "lun" };

    [Theory]
    [InlineData(true, true, true)]
    [InlineData(true, false, false)]
    [InlineData(true, null, false)]
    [InlineData(false, true, false)]
    public void Judge_NodeWasNotRegistered_IsProofOnlyIfItHadBeenAndTheStorageStillKeepsOthersOut(
        bool letIn, bool? ownAccess, bool proof)
    {
        var declared = UnfencingPolicyTests.Declared("fence_scsi");
        var answer = new FenceResponse
        {
            Succeeded = true,
            Verdict = FenceVerdict.NotVerified,
            WasUnregistered = true,
            Powered = false,
        };
        var access = new FenceResponse { Succeeded = true, Verdict = FenceVerdict.NotVerified };
        if (ownAccess is { } powered)
        {
            access.Powered = powered;
        }

        var taken = FenceStepResult.Judge(
            letIn ? UnfencingPolicyTests.LetIn(declared) : declared, "b", Step, answer, "a", access);

        Assert.Equal(proof, taken.Succeeded);
        Assert.Equal(proof, taken.Reason.Length == 0);
    }

    [Fact]
    public void Judge_RegistrationEndedByTheShot_IsProof() => Assert.True(FenceStepResult.Judge(
        UnfencingPolicyTests.Declared("fence_scsi"), "b", Step,
        new FenceResponse { Succeeded = true, Verdict = FenceVerdict.VerifiedOff }, "a", null).Succeeded);

    [Theory]
    [InlineData("allows proves", true)]
    [InlineData("proves proves", true)]
    [InlineData("allows", false)]
    [InlineData("allows allows", false)]
    public void IsProven_Level_NeedsADeviceThatProves(string devices, bool proven)
    {
        var used = devices.Split(' ')
            .Select(device => new FenceShot { Succeeded = true, Advisory = device == "allows" }).ToList();

        Assert.Equal(proven, FencingLevels.IsProven(used));
        Assert.All(used, shot => Assert.Equal(proven, shot.Succeeded));
    }
}
