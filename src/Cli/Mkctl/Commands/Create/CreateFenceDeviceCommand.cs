using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Failures;
using Microkernel.Model;
using Microkernel.V1;
using Microkernel.Workflows;
using SpecCase = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Cli.Commands.Create;

/// <summary><c>mkctl create fence-device</c>: a device, and the nodes that are fenced by it.</summary>
internal sealed class CreateFenceDeviceCommand : CreateCommand
{
    private const uint LevelMax = 9;

    private readonly Argument<string> _name = new("NAME") { Description = "Its name." };
    private readonly Argument<string> _agent = new("AGENT") { Description = "Its fence agent, such as fence_ipmilan." };
    private readonly Assignments _parameters = new(
        "Parameters: 'mkctl agent show fence:AGENT' lists them.", isRequired: false);

    private readonly SecretOption _secrets = new();
    private readonly Option<string[]> _nodes = new("--node")
    {
        Description =
            "Node that it fences, once for each. If the node has other devices, this one is tried after them.",
        HelpName = "NODE",
    };

    /// <summary>Creates the command.</summary>
    public CreateFenceDeviceCommand(CommandEnvironment environment)
        : base("fence-device", "Declare a device that cuts off a node's power or storage.", environment)
    {
        Add(_name);
        Add(_agent);
        _parameters.AddTo(this);
        _secrets.AddTo(this);
        Add(_nodes);
        AddAgentCheck();
        AddDryRun();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl create fence-device bmc1 fence_ipmilan ip=10.0.9.1 --node vapp1", "vapp1 can be fenced from then on."),
        ("mkctl create fence-device bmc2 fence_ipmilan ip=10.0.9.2 --secret password", "Asks for the password."),
        ("mkctl create fence-device pdu fence_apc ip=10.0.9.9 --node vapp1 --node vapp2", "One device for two nodes."),
    ];

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_name);
        var all = await DeclaredObjects.ListAsync(session, null, cancellation);
        NewNames.Require(all, SpecCase.FenceDevice, name);
        var device = new V1.Object
        {
            Metadata = Named(name),
            FenceDevice = new FenceDeviceSpec { Agent = session.Value(_agent) },
        };
        foreach (var (key, value) in _parameters.Read(session))
        {
            device.FenceDevice.Parameters[key] = value ?? string.Empty;
        }

        if (ChecksParameters(session))
        {
            await ParameterCheck.RunAsync(session, device, _parameters.Read(session), cancellation);
        }

        var secret = _secrets.Read(session, name, device.FenceDevice.SecretParameters);
        var levels = (session.Value(_nodes) ?? []).Distinct().Select(node => Level(all, node, name));
        return [.. new[] { secret, device }.OfType<V1.Object>(), .. levels];
    }

    private static V1.Object Level(IReadOnlyList<V1.Object> all, string node, string device)
    {
        var last = all.Where(o => o.FencingLevel?.Node == node).Select(o => o.FencingLevel.Level)
            .DefaultIfEmpty().Max();
        return last < LevelMax
            ? new V1.Object
            {
                Metadata = Named($"{node}-{last + 1}"),
                FencingLevel = new FencingLevelSpec
                {
                    Node = node,
                    Level = last + 1,
                    Devices = { new FencingStep { Device = device } },
                    PowerOnAfterFailure = true,
                },
            }
            : throw CommandFailure.Usage("--node", node, $"a node with fewer than {LevelMax} fencing levels");
    }
}
