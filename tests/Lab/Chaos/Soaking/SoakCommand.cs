using System.CommandLine;
using Microkernel.EndToEnd.Chaos.Site;
using Microkernel.EndToEnd.Clusters;

namespace Microkernel.EndToEnd.Chaos.Soaking;

/// <summary><c>lab soak</c>.</summary>
internal static class SoakCommand
{
    public static Command Create()
    {
        var minutes = new Option<double>("--minutes")
        {
            Description = "How long. Growth is judged only in a run of at least the default length.",
            DefaultValueFactory = _ => Soak.FullDuration.TotalMinutes,
        };
        var seed = new Option<int>("--seed") { Description = "Selects the faults.", DefaultValueFactory = _ => 1 };
        var command = new Command("soak", "Keeps three nodes busy for hours, and looks for leaks.") { minutes, seed };
        command.SetAction(async (parsed, ct) =>
        {
            if ((await LabRequirements.MissingAsync() ?? ClusterPrograms.Missing()) is { } missing)
            {
                await Console.Error.WriteLineAsync(missing, CancellationToken.None);
                return 1;
            }

            await using var site = await ChaosSite.StartAsync(ct);
            Console.WriteLine($"Logs: {site.Lab.Directory}");
            var violations = await new Soak(site, Console.WriteLine)
                .RunAsync(TimeSpan.FromMinutes(parsed.GetValue(minutes)), parsed.GetValue(seed), ct);
            site.Lab.KeepDirectory = violations.Count > 0;
            Console.WriteLine(string.Join('\n', [.. violations, $"{violations.Count} broken promises"]));
            return violations.Count == 0 ? 0 : 1;
        });
        return command;
    }
}
