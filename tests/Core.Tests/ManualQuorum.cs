using Microkernel.Kernel.State;

namespace Microkernel.Core.Tests;

/// <summary>A quorum that is there until a test says otherwise.</summary>
internal sealed class ManualQuorum : IQuorum
{
    public event Action? Changed
    {
        add { }
        remove { }
    }

    public bool HasQuorum { get; set; } = true;

    public bool IsLeader => false;

    public ulong Term => 1;

    public string Leader { get; set; } = "b";

    public int Voters => 3;

    /// <summary>Gets or sets the node without which the others could decide nothing.</summary>
    public string? Needed { get; set; }

    public bool IsNeeded(string node) => node == Needed;

    public TimeSpan? SinceAnswer(string node) => null;

    public Task HandOverAsync(string node, CancellationToken ct) => Task.CompletedTask;
}
