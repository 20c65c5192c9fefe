namespace Microkernel.Cli.Help;

/// <summary>What <c>mkctl --help</c> shows: twenty commands, on a screen of 24 lines and 80 columns.</summary>
internal static class EverydayHelp
{
    public const string Text =
        """
        Usage: mkctl COMMAND [options]

        Look       status               Show what runs where, and what needs attention
                   why                  Show why a resource runs where it does
                   events               Show what has happened
                   get                  Show the configuration
                   explain              Explain a problem code, or a manifest's fields
        Configure  create, apply        Declare something by command, or from manifests
                   set, delete          Change or remove what is declared
        Services   disable, enable      Stop a service and keep it stopped, or run it
                   restart, move        Restart a service, or move it to another host
                   cleanup              Clear its failures after you have repaired it
        Hosts      standby, unstandby   Move all services off a host, or allow them back
                   maintenance          Make the cluster keep its hands off (on, off)
                   fence                Switch a host off, or confirm that it is off
        Prepare    drill                Check that a failover would work
                   backup               Save the cluster's state to a file

        To set up a new host:           mkctl init, or mkctl join
        Options and examples:           mkctl COMMAND --help
        All commands, global options:   mkctl help --all

        """;
}
