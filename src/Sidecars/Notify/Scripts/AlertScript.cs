using System.Globalization;
using Microkernel.Driver;
using Microkernel.Notify.Delivery;
using Microkernel.Notify.V1;

namespace Microkernel.Notify.Scripts;

/// <summary>Runs an alert agent once.</summary>
internal static class AlertScript
{
    /// <summary>The version of Pacemaker whose variables these are; agents end at once without it.</summary>
    private const string Version = "2.1.0";

    private static readonly TimeSpan TimeoutDefault = TimeSpan.FromSeconds(30);
    private static long _sequence;

    public static async Task<DeliveryResult> RunAsync(
        Receiver receiver, AlertVariables alert, TimeProvider time, CancellationToken ct)
    {
        var script = receiver.Spec.Script;
        using var timeout = new CancellationTokenSource(script.Timeout?.ToTimeSpan() ?? TimeoutDefault, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
        try
        {
            var run = new ToolRun
            {
                Path = script.User.Length > 0 ? ToolEnvironment.Find("runuser") ?? "runuser" : script.Path,
                Arguments = script.User.Length > 0 ? ["--user", script.User, "--", script.Path] : [],
                Environment = EnvironmentOf(
                    receiver, alert, await TimestampAsync(alert, script.TimestampFormat, limit.Token)),
                Secrets = receiver.Secrets.Values,
            };
            var result = await Tool.RunAsync(run, limit.Token);
            var text = Senders.OneLine(result.Explain($"{script.Path} {result.Ending}"), receiver);
            return new DeliveryResult(result is { ExitCode: 0, TimedOut: false }, text)
            {
                Output = Senders.OneLine(result.Output.Split('\n')[^1], receiver),
            };
        }
        catch (ToolStartException e)
        {
            return DeliveryResult.Failed(Senders.OneLine(e.Message, receiver));
        }
    }

    private static Dictionary<string, string> EnvironmentOf(Receiver receiver, AlertVariables alert, string timestamp)
    {
        var environment = ToolEnvironment.Create();
        foreach (var (name, value) in receiver.Spec.Script.Parameters.Concat(receiver.Secrets))
        {
            environment[name] = value;
        }

        var values = new Dictionary<string, string>(alert.Values)
        {
            ["version"] = Version,
            ["recipient"] = receiver.Spec.Script.Recipient,
            ["node_sequence"] = $"{Interlocked.Increment(ref _sequence)}",
            ["timestamp"] = timestamp,
            ["timestamp_epoch"] = $"{alert.Time.Seconds}",
            ["timestamp_usec"] = $"{alert.Time.Nanos / 1000}",
        };
        // Agents for ClusterMon and crm_mon -E read the older names.
        foreach (var (name, value) in values)
        {
            environment[$"CRM_alert_{name}"] = environment[$"CRM_notify_{name}"] = value;
        }

        return environment;
    }

    private static async Task<string> TimestampAsync(AlertVariables alert, string format, CancellationToken ct)
    {
        if (format.Length == 0)
        {
            return alert.Time.ToDateTimeOffset().ToLocalTime()
                .ToString("HH:mm:ss.ffffff", CultureInfo.InvariantCulture);
        }

        var date = new ToolRun
        {
            Path = ToolEnvironment.Find("date") ?? "date",
            Arguments = [$"--date=@{alert.Time.Seconds}.{alert.Time.Nanos:D9}", $"+{format}"],
            SeparateOutput = true,
        };
        return (await Tool.RunAsync(date, ct)).StandardOutput.TrimEnd('\n');
    }
}
