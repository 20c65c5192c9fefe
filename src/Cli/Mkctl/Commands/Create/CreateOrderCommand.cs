using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Create;

/// <summary><c>mkctl create order</c>: what starts before what.</summary>
internal sealed class CreateOrderCommand : CreateCommand
{
    private readonly Argument<string> _first = new("FIRST") { Description = "Resource or group that starts first." };
    private readonly Argument<string> _then = new("THEN") { Description = "Resource or group that starts after it." };
    private readonly Option<bool> _optional = new("--optional")
    {
        Description = "Only when both start or stop at the same time; default: THEN runs only while FIRST does.",
    };

    /// <summary>Creates the command.</summary>
    public CreateOrderCommand(CommandEnvironment environment)
        : base("order", "Have a resource start after another, and stop before it.", environment)
    {
        Add(_first);
        Add(_then);
        Add(_optional);
        AddDryRun();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
        [("mkctl create order db web", "db starts, then web; web stops, then db.")];

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var (first, then) = (session.Value(_first), session.Value(_then));
        var name = $"{first}-before-{then}";
        Refuse(await DeclaredObjects.ListAsync(session, null, cancellation), V1.Object.SpecOneofCase.Order, name);
        var kind = session.Value(_optional) ? OrderKind.Optional : OrderKind.Unspecified;
        return
        [
            new V1.Object { Metadata = Named(name), Order = new OrderSpec { First = first, Then = then, Kind = kind } },
        ];
    }
}
