using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Terminals;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Create;

/// <summary>
/// The option that names secret parameters. Their values are asked for, or read from standard input: on a command line
/// every user of the host could see them. They are kept in a Secret of the object's own name.
/// </summary>
internal sealed class SecretOption
{
    private readonly Option<string[]> _names = new("--secret")
    {
        Description =
            "A secret parameter, such as password. You are prompted for it. Without a terminal, standard input "
                + "must have one line for each.",
        HelpName = "KEY",
    };

    private Dictionary<string, string>? _values;

    /// <summary>Adds it to a command.</summary>
    public void AddTo(Command command) => command.Add(_names);

    /// <summary>Returns the Secret to create; null where no parameter is secret.</summary>
    /// <param name="session">The command's session.</param>
    /// <param name="name">Name of the object that needs the values.</param>
    /// <param name="references">Gets a reference for each.</param>
    public V1.Object? Read(CommandSession session, string name, IDictionary<string, SecretReference> references)
    {
        _values ??= Ask(session, name, session.Value(_names) ?? []);
        foreach (var key in _values.Keys)
        {
            references[key] = new SecretReference { Secret = name, Key = key };
        }

        return _values.Count == 0 ? null : Create(name, _values);
    }

    /// <summary>Creates a Secret.</summary>
    public static V1.Object Create(string name, IDictionary<string, string> values) => new()
    {
        Metadata = new ObjectMeta { Name = name },
        Secret = new SecretSpec { Values = { values } },
    };

    /// <summary>Asks for the value of each key.</summary>
    /// <exception cref="CommandFailure">A value is missing, or there is more input than that.</exception>
    public static Dictionary<string, string> Ask(CommandSession session, string name, IEnumerable<string> keys)
    {
        var distinct = keys.Distinct().ToList();
        return distinct.Zip(InputValues.Ask(session.Terminal, distinct, name)).ToDictionary();
    }
}
