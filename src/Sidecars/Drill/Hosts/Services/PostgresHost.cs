using System.Text.Json;
using Microkernel.V1;

namespace Microkernel.Drill.Hosts.Services;

/// <summary>Has the gateway's package say whether this host can run a database under Patroni.</summary>
internal static class PostgresHost
{
    private const string Survey = "/usr/share/microkernel/patroni/survey.py", Python = "/usr/bin/python3";

    /// <exception cref="IOException">The survey has failed.</exception>
    public static HostFact Look(string database, IEnumerable<string> arguments)
    {
        var fact = new HostFact { Type = "postgres" };
        if (!File.Exists(Survey) || !File.Exists(Python))
        {
            fact.Traits["missing"] = File.Exists(Survey)
                ? "the package patroni"
                : "the package microkernel-etcd-gateway";
            return fact;
        }

        var result = HostInspector.Run(Python, "python3", ["-BEs", Survey, database, .. arguments]);
        if (result.ExitCode != 0)
        {
            throw new IOException($"{Survey} has failed: {result.Output.Split('\n')[^1]}");
        }

        using var answer = JsonDocument.Parse(result.StandardOutput);
        foreach (var trait in answer.RootElement.EnumerateObject())
        {
            fact.Traits[trait.Name] = trait.Value.ToString();
        }

        return fact;
    }
}
