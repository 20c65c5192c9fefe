using System.Collections.Concurrent;

namespace Microkernel.EndToEnd;

/// <summary>Remembers what a lab's owner has done to its power and its networks.</summary>
public sealed class InjectedFaults
{
    private readonly ConcurrentBag<string> _powerCuts = [];
    private bool _isNetworkHarmed;

    /// <summary>Whether the cluster has had a reason to fence a host. Either side of a cut may lose.</summary>
    public bool Explain(string host) => _isNetworkHarmed || _powerCuts.Contains(host);

    public void NotePowerCut(string host) => _powerCuts.Add(host);

    public void NoteNetworkFault() => _isNetworkHarmed = true;
}
