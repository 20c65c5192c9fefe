using System.Globalization;
using Microkernel.Model;

namespace Microkernel.Cli.Migration;

/// <summary>What a host shows of Pacemaker, and of what would not outlast its stop.</summary>
/// <param name="Node">The host's node.</param>
/// <param name="Facts">The lines that the verb <c>look</c> of pacemaker.sh has printed.</param>
internal sealed record PacemakerHost(string Node, IReadOnlyList<string> Facts)
{
    private const string Port = "port ", Variable = "variable ";

    /// <summary>knet adds the number of each of its links to the port; corosync 2 sent from the port below.</summary>
    private const int LinksMax = 8;

    /// <summary>Gets whether it has systemd and Pacemaker's tools.</summary>
    public bool IsInstalled => Facts.Contains("installed");

    /// <summary>Gets whether Pacemaker's unit runs.</summary>
    public bool Runs => Facts.Contains("running");

    /// <summary>Gets whether a take-over keeps Pacemaker from starting.</summary>
    public bool IsSwitchedOff => Facts.Contains("off");

    /// <summary>Gets the names of the variables that Pacemaker's unit passes on to agents.</summary>
    public IEnumerable<string> Variables => Facts.Where(fact => fact.StartsWith(Variable, StringComparison.Ordinal))
        .Select(fact => fact[Variable.Length..]);

    /// <summary>Tells whether corosync may bind a UDP port.</summary>
    public bool CorosyncMayUse(uint port) => Facts.Where(fact => fact.StartsWith(Port, StringComparison.Ordinal))
        .Select(fact => int.TryParse(fact[Port.Length..], CultureInfo.InvariantCulture, out var first)
            ? first
            : Defaults.RingPort)
        .Append(Defaults.RingPort).Any(first => port >= first - 1 && port < first + LinksMax);
}
