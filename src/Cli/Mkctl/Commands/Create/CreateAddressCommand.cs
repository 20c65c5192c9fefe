using System.CommandLine;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Failures;
using Microkernel.Import.Keepalived;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Create;

/// <summary><c>mkctl create address</c>: an address that follows a healthy host, as keepalived gives it.</summary>
internal sealed class CreateAddressCommand : CreateCommand
{
    /// <summary>Label of all objects that belong to one address; its value is the name.</summary>
    private const string Label = "address";

    private const int CheckIntervalSeconds = 2, CheckTimeoutSeconds = 5;
    private const int PreferenceScore = 100;
    private const int InterfaceLengthMax = 15;

    private readonly Argument<string> _name = new("NAME")
    {
        Description = "Name of the resource; the names of its checks and locations begin with it.",
    };

    private readonly Argument<string> _address = new("ADDRESS")
    {
        Description = "Address that clients use, such as 10.1.4.150/24.",
    };

    private readonly Option<string?> _check = new("--check")
    {
        Description = $"Shell command that root runs on each node every {CheckIntervalSeconds} s. A node where it fails"
            + $" or takes over {CheckTimeoutSeconds} s does not get the address.",
        HelpName = "COMMAND",
    };

    private readonly Option<string?> _interface = new("--interface")
    {
        Description = "Interface for the address; a node where it has no link does not get the address.",
        HelpName = "NAME",
    };

    private readonly Option<string?> _prefer = new("--prefer")
    {
        Description = "Node that has the address whenever it can. Default: the address stays where it is.",
        HelpName = "NODE",
    };

    /// <summary>Creates the command.</summary>
    public CreateAddressCommand(CommandEnvironment environment)
        : base("address", "Declare an IP address that follows a healthy host.", environment)
    {
        Add(_name);
        Add(_address);
        Add(_check);
        Add(_interface);
        Add(_prefer);
        AddDryRun();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl create address front 10.1.4.150/24 --check 'pidof haproxy'", "It is on a host where HAProxy runs."),
    ];

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_name);
        var address = ReadAddress(session.Value(_address));
        List<V1.Object> objects = [new() { Metadata = Named(name), Resource = address }];
        if (session.Value(_check) is { } command)
        {
            objects.AddRange(CommandCheck(name, command));
        }

        if (session.Value(_interface) is { } link)
        {
            address.Parameters["nic"] = link;
            objects.AddRange(LinkCheck(name, link));
        }

        var all = await DeclaredObjects.ListAsync(session, null, cancellation);
        if (session.Value(_prefer) is { } node)
        {
            // The cluster's stickiness could outweigh the preference.
            address.Stickiness = 1;
            objects.Add(Preference(name, node, all));
        }

        foreach (var made in objects)
        {
            Refuse(all, made.SpecCase, made.Name());
            made.Metadata.Labels[Label] = name;
        }

        return objects;
    }

    private static ResourceSpec ReadAddress(string text)
    {
        var parts = text.Split('/', 2);
        // .NET also takes 10.1.4 for an address, and reads 010 as octal.
        if (!IPAddress.TryParse(parts[0], out var ip)
            || (ip.AddressFamily == AddressFamily.InterNetwork && ip.ToString() != parts[0]))
        {
            throw CommandFailure.Usage("ADDRESS", text, "an address, such as 10.1.4.150/24");
        }

        var spec = new ResourceSpec { Agent = "ocf:heartbeat:IPaddr2", Parameters = { ["ip"] = ip.ToString() } };
        if (parts is [_, var prefix])
        {
            var bits = ip.GetAddressBytes().Length * 8;
            if (!byte.TryParse(prefix, CultureInfo.InvariantCulture, out var length) || length == 0 || length > bits)
            {
                throw CommandFailure.Usage("ADDRESS", text, $"a prefix length from 1 to {bits}");
            }

            if (length < bits - 1 && new IPNetwork(ip, length).BaseAddress.Equals(ip))
            {
                throw CommandFailure.Usage("ADDRESS", text, "the address of a host, not that of its network");
            }

            spec.Parameters["cidr_netmask"] = length.ToString(CultureInfo.InvariantCulture);
        }

        return spec;
    }

    private static V1.Object[] CommandCheck(string name, string command)
    {
        if (string.IsNullOrWhiteSpace(command))
        {
            throw CommandFailure.Usage("--check", command, "a shell command, such as 'pidof haproxy'");
        }

        var check = $"{name}-check";
        return Require(name, check, HostCheck.OfCommand(check, command, CheckIntervalSeconds, CheckTimeoutSeconds));
    }

    private static V1.Object[] LinkCheck(string name, string link)
    {
        if (link.Length is 0 or > InterfaceLengthMax || link.Any(sign => sign is '/' or ':' or <= ' '))
        {
            throw CommandFailure.Usage("--interface", link, "the name of an interface, such as eth0");
        }

        var check = $"{name}-link";
        return Require(name, check, HostCheck.OfLink(check, link));
    }

    /// <summary>Returns a check, and the ban from the nodes where it has not passed.</summary>
    private static V1.Object[] Require(string name, string check, ResourceSpec clone)
    {
        var fails = new AttributeTest { Attribute = check, Comparison = AttributeComparison.NotEqual, Value = "1" };
        var ban = HostCheck.Location(name, Scores.MinusInfinity, fails);
        return
        [
            new() { Metadata = Named(check), Resource = clone },
            new() { Metadata = Named($"{check}-passes"), Location = ban },
        ];
    }

    private static V1.Object Preference(string name, string node, IEnumerable<V1.Object> all)
    {
        var nodes = all.Where(one => one.Node is { } spec && spec.EffectiveRole() != NodeRole.Witness)
            .Select(one => one.Name()).ToList();
        if (!nodes.Contains(node))
        {
            throw CommandFailure.Usage("--prefer", node, $"one of {string.Join(", ", nodes)}");
        }

        var location = new LocationSpec { Resource = name, Node = node, Score = PreferenceScore };
        return new() { Metadata = Named($"{name}-preferred"), Location = location };
    }
}
