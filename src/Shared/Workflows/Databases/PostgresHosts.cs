using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Asks the hosts of a new database what they lack for it, and which data they have.</summary>
internal sealed class PostgresHosts(string name, List<string> nodes, IClusterReader cluster, CancellationToken ct)
{
    public const string LocaleDefault = "C.UTF-8";

    /// <summary>The default locales of the hosts; a new database takes it only if they have the same.</summary>
    public List<string> Locales { get; private set; } = [];

    /// <summary>What the hosts lack. A script may install it after it has declared the database.</summary>
    public List<string> Missing { get; private set; } = [];

    /// <summary>Returns null if the database will be empty.</summary>
    /// <param name="adopt">As in the recipe.</param>
    /// <exception cref="MistakeException">A host is not ready, or the data cannot be taken over.</exception>
    public async Task<PostgresOrigin?> FindOriginAsync(string adopt)
    {
        var source = adopt.Split(':', 2)[0];
        if (adopt.Length > 0 && !nodes.Contains(source))
        {
            throw Mistakes.Invalid("adopt", adopt, $"NODE or NODE:VERSION/NAME, with {string.Join(" or ", nodes)}");
        }

        var hosts = await AskAllAsync(_ => []);
        Locales = [.. hosts.Values.Select(host => host.Traits.GetValueOrDefault("locale", LocaleDefault)).Distinct()];
        var holder = nodes.Find(node => hosts[node].Traits.ContainsKey("version"));
        if (adopt.Length == 0)
        {
            return holder is null ? null : Read(hosts[holder], hosts) with
            {
                Notes = [$"{name} continues with the data that it has left on the hosts. The newest copy leads."],
                AddedSettings = string.Concat(Lines(hosts[holder], "own_postgresql").Select(line => $"  {line}\n"))
                    + hosts[holder].Traits.GetValueOrDefault("own_settings"),
            };
        }

        RequireComplete();
        if (holder is not null)
        {
            throw Mistakes.Refused(
                "name", $"{holder} still has the data of an earlier database named {name}", "Take another name.");
        }

        var found = await AskAsync(source, [$"adopt={adopt[source.Length..].TrimStart(':')}"]);
        var port = found.Traits.GetValueOrDefault("port");
        await AskAllAsync(
            node => node == source ? [] : [$"port={port}", .. Lines(found, "needs").Select(one => $"need={one}")]);
        RequireComplete();
        return Read(found, hosts) with
        {
            Adopted = (source, found.Traits.GetValueOrDefault("cluster", "")),
            Port = int.TryParse(port, out var number) ? number : null,
            Notes = [.. Lines(found, "notes").Select(note => $"{source}: {note}")],
        };
    }

    /// <exception cref="MistakeException">A host could not keep backups there.</exception>
    public async Task RequireRepositoryAsync(string field, string directory)
    {
        if (!ContainerData.IsPlainPath(directory))
        {
            throw Mistakes.Invalid(field, directory, "an absolute path without blanks or special characters");
        }

        foreach (var node in nodes)
        {
            await AskAsync(node, [$"backup={directory}"], field);
        }
    }

    private static PostgresOrigin Read(HostFact data, Dictionary<string, HostFact> hosts)
    {
        var version = data.Traits.GetValueOrDefault("version");
        var rules = Lines(data, "pg_hba").Where(
            rule => !rule.Split(' ').Intersect([PostgresOrigin.Replication, PostgresOrigin.Rewind]).Any());
        return new([.. rules], Lines(data, "pg_ident"), data.Traits.ContainsKey("certificate"))
        {
            Version = hosts.Values.All(host => host.Traits.GetValueOrDefault("latest") == version) ? null : version,
        };
    }

    private static List<string> Lines(HostFact fact, string trait) =>
        [.. fact.Traits.GetValueOrDefault(trait, "").Split('\n', StringSplitOptions.RemoveEmptyEntries)];

    private async Task<Dictionary<string, HostFact>> AskAllAsync(Func<string, string[]> argumentsOf)
    {
        var facts = new Dictionary<string, HostFact>();
        foreach (var node in nodes)
        {
            facts[node] = await AskAsync(node, argumentsOf(node));
        }

        Missing = [.. nodes.SelectMany(node => Lines(facts[node], "missing"), (node, one) => $"{node} lacks {one}")];
        return facts;
    }

    /// <summary>An adoption stops a database that works.</summary>
    private void RequireComplete()
    {
        if (Missing is [var first, .. var others])
        {
            throw Mistakes.Refused("hosts", first, "Install what is missing, and repeat the command.", [.. others]);
        }
    }

    private async Task<HostFact> AskAsync(string node, string[] arguments, string field = "adopt")
    {
        var question = new HostQuestion
        {
            Kind = HostQuestion.Types.Kind.PostgresHost,
            Name = name,
            Arguments = { arguments },
        };
        var fact = await ExistingDatabases.AskAsync(node, question, cluster, ct);
        return fact.Traits.TryGetValue("objection", out var objection)
            ? throw Mistakes.Refused(field, $"{node}: {objection}", "Nothing was changed. Fix that and repeat.")
            : fact;
    }
}
