using System.Collections.Concurrent;

namespace Microkernel.Kernel.Transitions;

/// <summary>How many actions each node accepts at one time, as it last reported.</summary>
internal sealed class NodeActionLimits
{
    /// <summary>For a node that has not answered yet, or whose core does not say.</summary>
    private const int Unknown = 4;

    private readonly ConcurrentDictionary<string, int> _byNode = new();

    public int Of(string node) => _byNode.GetValueOrDefault(node, Unknown);

    public void Set(string node, uint max)
    {
        if (max > 0)
        {
            _byNode[node] = (int)Math.Min(max, int.MaxValue);
        }
    }
}
