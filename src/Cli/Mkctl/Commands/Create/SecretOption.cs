using System.CommandLine;
using System.Text;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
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
            "A secret parameter, such as password. You are prompted for it. Without a terminal, it is the "
                + "next line of standard input.",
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
    /// <exception cref="CommandFailure">A value is missing.</exception>
    public static Dictionary<string, string> Ask(CommandSession session, string name, IEnumerable<string> keys) =>
        keys.Distinct().ToDictionary(key => key, key =>
            (session.Terminal.ReadKey is { } readKey ? Type(session, $"{key} of {name}: ", readKey)
                : session.Terminal.In.ReadLine())
                is { Length: > 0 } value
                ? value
                : throw CommandFailure.Usage(key, null,
                    "there is no value: type it, or give it as a line of standard input"));

    private static string Type(CommandSession session, string question, Func<ConsoleKeyInfo> readKey)
    {
        session.Terminal.Error.Write(question);
        var text = new StringBuilder();
        for (var key = readKey(); key.Key != ConsoleKey.Enter; key = readKey())
        {
            if (key.Key == ConsoleKey.Backspace)
            {
                text.Length = Math.Max(0, text.Length - 1);
            }
            else if (!char.IsControl(key.KeyChar))
            {
                text.Append(key.KeyChar);
            }
        }

        session.Terminal.Error.WriteLine();
        return text.ToString();
    }
}
