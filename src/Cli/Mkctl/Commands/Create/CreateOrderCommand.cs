using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.V1;
using Microkernel.Workflows;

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

    private readonly ChoiceOption<OrderAction> _firstAction = ActionOf("--first-action", "FIRST");
    private readonly ChoiceOption<OrderAction> _thenAction = ActionOf("--then-action", "THEN");
    private readonly Option<bool> _asymmetrical = new("--asymmetrical")
    {
        Description = "Do not also order the opposite actions the other way round.",
    };

    /// <summary>Creates the command.</summary>
    public CreateOrderCommand(CommandEnvironment environment)
        : base("order", "Start a resource after another, and stop it first.", environment)
    {
        Add(_first);
        Add(_then);
        Add(_optional);
        _firstAction.AddTo(this);
        _thenAction.AddTo(this);
        Add(_asymmetrical);
        AddDryRun();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl create order db web", "db starts, then web; web stops, then db."),
        ("mkctl create order db ip --first-action promote", "db is promoted, then ip starts."),
    ];

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var order = new OrderSpec
        {
            First = session.Value(_first),
            Then = session.Value(_then),
            Kind = session.Value(_optional) ? OrderKind.Optional : OrderKind.Unspecified,
            FirstAction = _firstAction.Read(session),
            ThenAction = _thenAction.Read(session),
        };
        // A manifest's default is the first action, which would promote an address.
        if (order is { FirstAction: not OrderAction.Unspecified, ThenAction: OrderAction.Unspecified })
        {
            order.ThenAction = OrderAction.Start;
        }

        if (session.Value(_asymmetrical))
        {
            order.Symmetrical = false;
        }

        // A database has one order for its promotion and one for its demotion.
        var action = order.FirstAction is OrderAction.Unspecified or OrderAction.Start ? "" : $"-{order.FirstAction}";
        var name = $"{order.First}{action.ToLowerInvariant()}-before-{order.Then}";
        NewNames.Require(
            await DeclaredObjects.ListAsync(session, null, cancellation), V1.Object.SpecOneofCase.Order, name);
        return [new V1.Object { Metadata = Named(name), Order = order }];
    }

    private static ChoiceOption<OrderAction> ActionOf(string option, string argument) => new(
        option, $"What {argument} does. Default: start.",
        OrderAction.Start, OrderAction.Stop, OrderAction.Promote, OrderAction.Demote);
}
