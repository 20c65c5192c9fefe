using System.Collections.Concurrent;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Core.Hosting;

/// <summary>
/// The members that last came with another data directory. Their cores end at once, so only others can report it.
/// </summary>
internal sealed class RefusedMembers : IReportSource
{
    private readonly ConcurrentDictionary<ulong, bool> _refused = new();

    public event Action? Changed;

    public void AddTo(NodeReport report) => report.RefusedMembers.Add(_refused.Keys.Order());

    /// <summary>Forgets members that are gone.</summary>
    public void Retain(IReadOnlySet<ulong> members)
    {
        foreach (var gone in _refused.Keys.Where(member => !members.Contains(member)))
        {
            Note(gone, isRefused: false);
        }
    }

    /// <summary>Takes note of how a member was met.</summary>
    public void Note(ulong member, bool isRefused)
    {
        if (isRefused
            ? _refused.TryAdd(member, true)
            : _refused.ContainsKey(member) && _refused.TryRemove(member, out _))
        {
            Changed?.Invoke();
        }
    }
}
