using Microkernel.V1;

namespace Microkernel.Drill.Hosts.Network;

/// <summary>Resolves the host names that a service's configuration has.</summary>
internal static class HostNames
{
    /// <summary>The addresses of each name in hosts(5).</summary>
    public static ILookup<string, string> Listed() => (
        from line in Files.Text("/etc/hosts").Split('\n')
        let words = line.Split('#')[0].Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries)
        from name in words.Skip(1)
        select (name, words)).ToLookup(entry => entry.name, entry => entry.words[0]);

    /// <summary>Only addresses from /etc/hosts are compared: DNS may give each host another answer.</summary>
    public static HostFact Look(string name, IReadOnlySet<string> identity)
    {
        var fact = new HostFact { Type = "host name" };
        var address = Listed()[name].FirstOrDefault();
        if (HostInspector.Run("timeout", "coreutils", "6", "getent", "ahosts", "--", name).ExitCode != 0)
        {
            fact.AddFlaw("resolution", "cannot be resolved");
        }
        else if (address is not null && name != "localhost")
        {
            fact.Traits[Traits.Settings] = address;
            fact.Traits[Traits.Essence] = identity.Contains(address) ? "HOST" : address;
        }

        return fact;
    }
}
