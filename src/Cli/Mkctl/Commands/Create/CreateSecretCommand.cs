using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Create;

/// <summary><c>mkctl create secret</c>: values that nobody reads back.</summary>
internal sealed class CreateSecretCommand : CreateCommand
{
    private readonly Argument<string> _name = new("NAME") { Description = "Its name." };

    private readonly Argument<string[]> _keys = new("KEY")
    {
        Description = "Its keys. Each value is asked for; without a terminal, standard input has a line for each.",
        Arity = ArgumentArity.OneOrMore,
    };

    private Dictionary<string, string>? _values;

    /// <summary>Creates the command.</summary>
    public CreateSecretCommand(CommandEnvironment environment)
        : base("secret", "Store passwords for resources and fence devices.", environment)
    {
        Add(_name);
        Add(_keys);
        AddDryRun();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl create secret ipmi password", "Asks for the password."),
        ("mkctl create secret db user password < FILE", "The two lines of a file."),
    ];

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_name);
        NewNames.Require(
            await DeclaredObjects.ListAsync(session, null, cancellation), V1.Object.SpecOneofCase.Secret, name);
        _values ??= SecretOption.Ask(session, name, session.Value(_keys));
        return [SecretOption.Create(name, _values)];
    }
}
