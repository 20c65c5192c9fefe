using System.Globalization;

namespace Microkernel.Rpc;

/// <summary>Where the far end of a <see cref="Tunnel"/> listens, as the answer of an agent's command says it.</summary>
public sealed record TunnelAddress(int Port, string Fingerprint, IReadOnlyList<string> Hosts)
{
    /// <summary>Gets the command's results.</summary>
    public Dictionary<string, string> Results => new()
    {
        ["port"] = Port.ToString(CultureInfo.InvariantCulture),
        ["fingerprint"] = Fingerprint,
        ["hosts"] = string.Join(' ', Hosts),
    };

    /// <summary>Gets the same as the command's reason, which is all that programs of 0.4.0 pass on.</summary>
    public string Reason => string.Join(' ', [Results["port"], Fingerprint, .. Hosts]);

    /// <summary>Reads a command's answer.</summary>
    public static TunnelAddress From(IReadOnlyDictionary<string, string> results, string reason)
    {
        string[] words = results.Count > 0
            ? [results["port"], results["fingerprint"], .. results["hosts"].Split(' ')]
            : reason.Split(' ');
        return new(int.Parse(words[0], CultureInfo.InvariantCulture), words[1], [.. words[2..].Except([""])]);
    }
}
