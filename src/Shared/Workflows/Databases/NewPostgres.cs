using System.Net;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>The recipe for PostgreSQL with Patroni.</summary>
internal static class NewPostgres
{
    private const int NameLengthMax = 32;
    private const int PortMin = 1024, PortDefault = 5432;

    public static async Task<(List<V1.Object> Objects, List<string> Notes)> ExpandAsync(
        PostgresRecipe recipe, IReadOnlyList<V1.Object> all, Func<string> newPassword, IClusterReader cluster,
        CancellationToken cancellation)
    {
        var name = recipe.Name;
        if (name.Length is 0 or > NameLengthMax || !name.All(sign => char.IsAsciiLetterOrDigit(sign) || sign == '-'))
        {
            throw Mistakes.Invalid("name", name, $"up to {NameLengthMax} letters, digits and dashes");
        }

        NewNames.Require(all, V1.Object.SpecOneofCase.Resource, name);
        var address = NewAddress.ReadAddress(recipe.Address);
        var gateways = all.Where(o => o.Resource?.Agent == Databases.GatewayAgent).ToList();
        var offset = Enumerable.Range(0, gateways.Count + 1).First(number => gateways.TrueForAll(other =>
            other.Resource.Parameters.GetValueOrDefault("port", $"{PostgresPorts.GatewayFirst}")
                != $"{PostgresPorts.GatewayFirst + number}"));
        var settings = new PatroniSettings(
            name, HostsOf(recipe, all), ClientsOf(recipe), recipe.HasPort ? recipe.Port : PortDefault,
            PostgresPorts.GatewayFirst + offset, PostgresPorts.ApiFirst + offset);
        // The port of a database that is adopted is known only once its host has been asked.
        if (recipe.HasPort || recipe.Adopt.Length == 0)
        {
            RequireFree(settings, gateways);
        }

        var hosts = new PostgresHosts(name, settings.Hosts.ConvertAll(host => host.Node), cluster, cancellation);
        var origin = await hosts.FindOriginAsync(recipe.Adopt);
        if (recipe.HasPort && origin?.Port is { } kept && kept != recipe.Port)
        {
            throw Mistakes.Invalid("port", $"{recipe.Port}", $"{kept}, since an adopted database keeps its port");
        }

        await (recipe.Backup.Length > 0 ? hosts.RequireRepositoryAsync("backup", recipe.Backup) : Task.CompletedTask);
        settings = settings with
        {
            Id = $"{Guid.NewGuid()}",
            Origin = origin,
            Port = origin?.Port ?? settings.Port,
            Backup = recipe.Backup,
            Locale = hosts.Locales is [var common] ? common : PostgresHosts.LocaleDefault,
        };
        RequireFree(settings, gateways);

        var objects = PostgresObjects.Of(settings, address, newPassword);
        // Clients of a deleted database may rely on the passwords and the certificate in its Secrets.
        objects.RemoveAll(made => made.Secret is not null && all.Any(o => o.Title() == made.Title()));
        NewNames.Require(all, objects);
        await ExistingDatabases.RequireNoneAsync(settings, recipe.HasPort, all, cluster, cancellation);
        List<string> notes = [.. hosts.Missing.Select(one => $"{one}. Install it first."), .. origin?.Notes ?? []];
        if (origin is not null && recipe.Backup.Length > 0)
        {
            notes.Add("The cluster's backups replace any archive_command that it has had.");
        }

        if (origin is null && hosts.Locales.Count > 1)
        {
            var own = string.Join(" and ", hosts.Locales);
            notes.Add($"Its hosts have the locales {own}, so it gets {settings.Locale}.");
        }

        if (origin is not null && settings.Clients.Count > 0)
        {
            notes.Add("Its earlier access rules stay, and come before those for the clients that you have named."
                + $" To change that: mkctl edit file {name}-patroni");
        }

        return (objects, notes);
    }

    private static void RequireFree(PatroniSettings settings, List<V1.Object> gateways)
    {
        var port = settings.Port;
        if (port is < PortMin or > ushort.MaxValue || port == settings.GatewayPort || port == settings.ApiPort)
        {
            throw Mistakes.Invalid(
                "port", $"{port}",
                $"{PortMin} to {ushort.MaxValue}, except {settings.GatewayPort} and {settings.ApiPort}");
        }

        foreach (var other in gateways)
        {
            if (other.Resource.Parameters.GetValueOrDefault("prefix") == settings.Prefix)
            {
                throw Mistakes.Refused(
                    "name", $"{other.Name()} already serves the keys of {settings.Name}", "Take another name.");
            }

            if (other.Metadata.Labels.GetValueOrDefault(Databases.PortLabel) == $"{port}")
            {
                throw Mistakes.Refused("port", $"{other.Name()} already uses port {port}", "Give another --port.");
            }
        }
    }

    private static List<(string Node, string Address)> HostsOf(PostgresRecipe recipe, IReadOnlyList<V1.Object> all)
    {
        var members = RecipeHosts.Members(all);
        var hosts = recipe.Hosts.Count > 0
            ? [.. recipe.Hosts]
            : members.ConvertAll(node => new RecipeHost { Node = node });
        var nodes = hosts.ConvertAll(host => host.Node);
        if (nodes.Count < 2 || nodes.Intersect(members).Count() < nodes.Count)
        {
            throw Mistakes.Invalid(
                "hosts", string.Join(' ', nodes), $"at least two nodes, each once, of {string.Join(", ", members)}");
        }

        var addresses = hosts
            .Select((host, at) => $"{IPAddress.Parse(RecipeHosts.AddressOf(host, $"hosts[{at}].address", all))}")
            .ToList();
        return addresses.Distinct().Count() == nodes.Count
            ? [.. nodes.Zip(addresses)]
            : throw Mistakes.Invalid("hosts", string.Join(' ', addresses), "another address for each node");
    }

    private static List<string> ClientsOf(PostgresRecipe recipe) =>
        [.. recipe.Clients.Select(text => RecipeAddresses.OfNetwork("clients", text).ToString())];
}
