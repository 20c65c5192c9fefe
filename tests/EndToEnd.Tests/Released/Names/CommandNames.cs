extern alias mkctl;

using System.CommandLine;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using mkctl::Microkernel.Cli;
using mkctl::Microkernel.Cli.CommandLine;
using mkctl::Microkernel.Cli.Output;
using mkctl::Microkernel.Cli.Terminals;

namespace Microkernel.Released.Tests.Names;

/// <summary>
/// The command lines that <c>mkctl</c> takes, its exit codes, and the JSON that is no message of the API. A command has
/// a line for each number of arguments: one that takes more than before keeps the old lines.
/// </summary>
internal static class CommandNames
{
    private const int ArgumentsMax = 3;

    public static IEnumerable<string> All()
    {
        var terminal = new Terminal
        {
            In = Stream.Null,
            Out = TextWriter.Null,
            Error = TextWriter.Null,
            Environment = _ => null,
        };
        var root = CommandTree.Create(new CommandEnvironment(terminal, new GlobalOptions()));
        var json = new SimulationJson(new JsonSerializerOptions(JsonSerializerDefaults.Web));
        return
        [
            .. Lines("mkctl", root), .. ExitCodeLines(),
            .. JsonLines("mkctl simulate -o json: ", json.SimulationResult, json),
            .. JsonLines("mkctl why --cib -o json: ", json.IReadOnlyListPlacementChoice, json),
        ];
    }

    private static IEnumerable<string> Lines(string path, Command command)
    {
        if (command.Action is not null)
        {
            var needed = string.Concat(command.Options.Where(o => o.Required).Select(o => $" {o.Name} VALUE"));
            var most = Math.Min(ArgumentsMax, command.Arguments.Sum(a => a.Arity.MaximumNumberOfValues));
            for (var count = command.Arguments.Sum(a => a.Arity.MinimumNumberOfValues); count <= most; count++)
            {
                yield return path + string.Concat(Enumerable.Repeat(" ARGUMENT", count)) + needed;
            }
        }

        foreach (var line in command.Options.SelectMany(option => Lines(path, option)))
        {
            yield return line;
        }

        foreach (var line in command.Subcommands.SelectMany(
            below => below.Aliases.Append(below.Name).SelectMany(name => Lines($"{path} {name}", below))))
        {
            yield return line;
        }
    }

    private static IEnumerable<string> Lines(string path, Option option)
    {
        foreach (var name in option.Aliases.Append(option.Name))
        {
            if (option.ValueType == typeof(bool) || option.Arity.MaximumNumberOfValues == 0)
            {
                yield return $"{path} {name}";
                continue;
            }

            yield return $"{path} {name} VALUE";
            if (option.Arity.MaximumNumberOfValues > 1)
            {
                yield return $"{path} {name} VALUE {name} VALUE";
            }

            foreach (var value in option.ValueType.IsEnum ? Enum.GetNames(option.ValueType) : [])
            {
                yield return $"{path} {name} {value.ToLowerInvariant()}";
            }
        }
    }

    private static IEnumerable<string> ExitCodeLines() =>
        typeof(ExitCodes).GetFields(BindingFlags.Public | BindingFlags.Static)
            .Select(field => $"mkctl ends with {field.GetRawConstantValue()}: {field.Name}");

    private static IEnumerable<string> JsonLines(string path, JsonTypeInfo type, JsonSerializerContext context)
    {
        // What a list or a dictionary holds has its place.
        var inner = type.Kind is JsonTypeInfoKind.Enumerable or JsonTypeInfoKind.Dictionary
            ? context.GetTypeInfo(type.ElementType!)!
            : type;
        foreach (var property in inner.Kind == JsonTypeInfoKind.Object ? inner.Properties : [])
        {
            yield return $"{path}.{property.Name}";
            foreach (var line in JsonLines(
                $"{path}.{property.Name}", context.GetTypeInfo(property.PropertyType)!, context))
            {
                yield return line;
            }
        }
    }
}
