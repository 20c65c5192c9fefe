namespace Microkernel.Kernel.Membership;

/// <summary>Ends this core in order, and starts another.</summary>
internal interface ICoreRestart
{
    /// <summary>Like one after a boot, the next core does not know that it has met the other node.</summary>
    void BeginAsAfterBoot(string reason);
}
