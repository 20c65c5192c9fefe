using System.Collections;
using System.Globalization;
using Google.Protobuf.WellKnownTypes;

namespace Microkernel.Cli.Output;

/// <summary>Results that are no message of the API, for <c>-o json</c> and <c>-o yaml</c>.</summary>
internal static class StructuredResult
{
    /// <summary>Returns an object with these fields: texts, truth values, numbers, objects, or lists of them.</summary>
    public static Struct Of(params IEnumerable<(string Name, object Value)> fields)
    {
        var facts = new Struct();
        foreach (var (name, value) in fields)
        {
            facts.Fields.Add(name, ToValue(value));
        }

        return facts;
    }

    private static Value ToValue(object value) => value switch
    {
        Struct inner => Value.ForStruct(inner),
        string text => Value.ForString(text),
        bool flag => Value.ForBool(flag),
        IEnumerable items => Value.ForList([.. items.Cast<object>().Select(ToValue)]),
        _ => Value.ForNumber(Convert.ToDouble(value, CultureInfo.InvariantCulture)),
    };
}
