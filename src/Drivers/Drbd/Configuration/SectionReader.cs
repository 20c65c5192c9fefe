using System.Text.RegularExpressions;
using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Configuration;

/// <summary>Reads the options of the sections <c>net</c>, <c>disk</c>, <c>options</c> and <c>handlers</c>.</summary>
internal sealed partial class SectionReader(ParameterReader reader)
{
    private static readonly string[] Names = ["net", "disk", "options", "handlers"];
    private static readonly string[] ZeroPrimaries =
        ["disconnect", "discard-younger-primary", "discard-older-primary", "discard-zero-changes",
            "discard-least-changes", "discard-local", "discard-remote"];

    private static readonly string[] OnePrimary =
        ["disconnect", "consensus", "violently-as0p", "discard-secondary", "call-pri-lost-after-sb"];

    private static readonly string[] TwoPrimaries = ["disconnect", "violently-as0p", "call-pri-lost-after-sb"];

    private readonly Dictionary<string, IReadOnlyDictionary<string, string>> _sections = [];

    /// <summary>Whether the peer is to be fenced, and no handler of the site's own was given.</summary>
    public bool AsksCore { get; private set; }

    public IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>> Read()
    {
        foreach (var name in Names)
        {
            _sections[name] = new SortedDictionary<string, string>(Others(name), StringComparer.Ordinal);
        }

        Set("net", "protocol", reader.OneOf("protocol", "A", "B", "C") ?? "C");
        Set("net", "allow-two-primaries", reader.Flag("dual-primary") is true ? "yes" : null);
        Set("net", "after-sb-0pri", reader.OneOf("after-sb-0pri", ZeroPrimaries));
        Set("net", "after-sb-1pri", reader.OneOf("after-sb-1pri", OnePrimary));
        Set("net", "after-sb-2pri", reader.OneOf("after-sb-2pri", TwoPrimaries));
        Set("disk", "on-io-error", reader.OneOf("on-io-error", "pass_on", "call-local-io-error", "detach") ?? "detach");
        Set("disk", "al-extents", reader.Number("al-extents", 7, 65534)?.ToString());
        if (reader.Text("resync-rate") is { } rate)
        {
            Set("disk", "resync-rate", Rate().IsMatch(rate) ? rate : throw reader.Wrong("resync-rate", "as 33M"));
            // Otherwise it is only where DRBD's own regulation begins.
            Set("disk", "c-plan-ahead", _sections["disk"].GetValueOrDefault("c-plan-ahead") ?? "0");
        }
        if (reader.Text("shared-secret") is { } secret)
        {
            Set("net", "shared-secret", Plain("shared-secret", secret));
            // Without one DRBD takes no notice of the secret.
            Set("net", "cram-hmac-alg", _sections["net"].GetValueOrDefault("cram-hmac-alg") ?? "sha256");
        }
        // Not for all resources: DRBD refuses a peer with another setting, as one with an earlier driver would be.
        if (reader.Text("verify-interval") is not null)
        {
            Set("net", "verify-alg", _sections["net"].GetValueOrDefault("verify-alg") ?? "crc32c");
        }
        var fencing = reader.OneOf("fencing", "dont-care", "resource-only", "resource-and-stonith");
        Set("fencing", "fencing", fencing ?? "resource-and-stonith");
        AsksCore = fencing != "dont-care" && !_sections["handlers"].ContainsKey("fence-peer");
        return _sections;
    }

    private Dictionary<string, string> Others(string section) => reader.Family(section).ToDictionary(
        option => OptionName().IsMatch(option.Key)
            ? option.Key
            : throw new AgentArgumentException($"parameters[\"{section}.{option.Key}\"]", "is no option of drbd.conf"),
        option => Plain($"{section}.{option.Key}", option.Value));

    // drbd.conf has no way to write these within quotes.
    private string Plain(string name, string value) => value.Any(c => c is '"' or '\\' || char.IsControl(c))
        ? throw reader.Wrong(name, "a text without quotes, backslashes and line ends")
        : value;

    private void Set(string section, string option, string? value)
    {
        if (value is null)
        {
            return;
        }

        if (!_sections.TryGetValue(section, out var options))
        {
            _sections[section] = options = new SortedDictionary<string, string>(StringComparer.Ordinal);
        }

        ((SortedDictionary<string, string>)options)[option] = value;
    }

    [GeneratedRegex("^[a-z0-9][a-z0-9-]*\\z")]
    private static partial Regex OptionName();

    [GeneratedRegex("^[0-9]{1,12}[KMGkmg]?\\z")]
    private static partial Regex Rate();
}
