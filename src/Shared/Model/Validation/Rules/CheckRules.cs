using Google.Protobuf.WellKnownTypes;
using Microkernel.V1;

namespace Microkernel.Model.Validation.Rules;

/// <summary>Validates the check of a resource.</summary>
internal static class CheckRules
{
    private static readonly TimeSpan Shortest = TimeSpan.FromMilliseconds(100);

    public static void Check(V1.Object o, CheckSpec check, ProblemCollector problems)
    {
        switch (check)
        {
            case { TargetCase: CheckSpec.TargetOneofCase.None }:
                problems.Add(o, "spec.check", null, "Missing", "url, port or command");
                break;
            case { HasUrl: true } when !IsUrl(check.Url):
                problems.Add(o, "spec.check.url", check.Url, "Not a URL", "one that begins with http:// or https://");
                break;
            case { HasPort: true, Port: 0 or > ushort.MaxValue }:
                problems.Add(o, "spec.check.port", $"{check.Port}", "Out of range", $"1 to {ushort.MaxValue}");
                break;
            case { HasCommand: true } when string.IsNullOrWhiteSpace(check.Command):
                problems.Add(o, "spec.check.command", null, "Missing", "a shell command");
                break;
            case { HasCommand: true, Host: not "" }:
                problems.Add(o, "spec.check.host", check.Host, "A command has no host", "it with url or port");
                break;
            case { Host: not "" } when Uri.CheckHostName(check.Host) == UriHostNameType.Unknown:
                problems.Add(o, "spec.check.host", check.Host, "Not a host", "an address or a host name");
                break;
        }

        (string Field, Duration? Value)[] durations =
            [("interval", check.Interval), ("timeout", check.Timeout), ("startTimeout", check.StartTimeout)];
        foreach (var (field, value) in durations)
        {
            if (value.ToTimeSpanOrNull() is { Ticks: >= 0 } span && span < Shortest)
            {
                problems.Add(o, $"spec.check.{field}", DurationText.Format(span), "Out of range", "100ms or more");
            }
        }
    }

    private static bool IsUrl(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Scheme is "http" or "https";
}
