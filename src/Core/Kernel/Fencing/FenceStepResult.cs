using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.V1;
using FenceResponse = Microkernel.Driver.V1.FenceResponse;

namespace Microkernel.Kernel.Fencing;

/// <summary>The result of cutting off a node's power or storage.</summary>
/// <param name="Succeeded">Whether that is proof that the node is off; of an advisory device, whether it allows the
/// others.</param>
/// <param name="Reason">For people, where it did not succeed.</param>
/// <param name="Advisory">Whether the device only allows or vetoes the others of its level.</param>
internal sealed record FenceStepResult(bool Succeeded, string Reason, bool Advisory)
{
    /// <summary>Says what a driver's answer to OFF comes to. Pure.</summary>
    /// <param name="snapshot">The store.</param>
    /// <param name="target">The node that was fenced.</param>
    /// <param name="step">The device, as the node's level has it.</param>
    /// <param name="answer">What the driver said.</param>
    /// <param name="self">The node whose driver fenced.</param>
    /// <param name="access">What the same device says of that node itself; null where it is not asked, or cannot
    /// be.</param>
    public static FenceStepResult Judge(
        ClusterSnapshot snapshot, string target, FencingStep step, FenceResponse answer, string self,
        FenceResponse? access)
    {
        FenceStepResult Of(bool succeeded, string? reason = null) =>
            new(succeeded, reason ?? answer.Reason, answer.Advisory);
        if (answer.Advisory)
        {
            return Of(answer.Succeeded);
        }

        if (!answer.Succeeded || !answer.WasUnregistered)
        {
            return Of(FenceDeviceClient.IsProof(snapshot, step, answer));
        }

        // It may have been fenced before, by a fence action whose end nobody learned. It may also have another key, or
        // none, and write.
        if (!UnfencingPolicy.IsUnfenced(snapshot, target, step))
        {
            return Of(false,
                $"{step.Device} has not unfenced {target}, so it proves nothing that {target} is not registered there");
        }

        // Where the storage has lost all registrations, nobody is kept out.
        return access is { Succeeded: true, HasPowered: true, Powered: true }
            ? Of(true, "")
            : Of(false,
                $"{target} is not registered with {step.Device}, and {self} is not with all of it: nothing may keep"
                + $" {target} out");
    }
}
