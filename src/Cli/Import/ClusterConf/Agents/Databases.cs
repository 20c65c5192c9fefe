using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.ClusterConf.Agents;

/// <summary>rgmanager's agents of Oracle.</summary>
internal static class Databases
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(4);

    /// <summary>Maps an instance: its name is its SID.</summary>
    public static void MapOracle(ResourceBuilder resource) => resource.Agent("ocf:heartbeat:oracle").Copy("name", "sid")
        .Copy("home", "home").Copy("user", "user").Timeouts(Timeout, Timeout)
        .Without("lockfile", "the agent needs no lock file").Without("tns_admin", "the listener has it")
        .Without("vhost", "the agent has no virtual name of the host").Without("type", "the agent runs one instance")
        .Without("listener_name", "a listener is a resource by itself: ocf:heartbeat:oralsnr");

    /// <summary>Maps a listener, which is asked for the instance beside it, or that it is in.</summary>
    public static void MapListener(ResourceBuilder resource)
    {
        var around = resource.Element.Place.Parent;
        var sid = around?.Name == "orainstance" ? around.Find("name")?.Value
            : around?.Children.FirstOrDefault(c => c.Name == "orainstance")?.Find("name")?.Value;
        resource.Agent("ocf:heartbeat:oralsnr").Copy("name", "listener").Copy("home", "home").Copy("user", "user")
            .Copy("tns_admin", "tns_admin").Timeouts(Timeout, Timeout);
        if (sid is not null)
        {
            resource.Set("sid", sid);
        }
        else
        {
            resource.Note(ChangedMeaning,
                "no instance is beside it: add parameter sid, which the monitor asks the listener for");
        }
    }
}
