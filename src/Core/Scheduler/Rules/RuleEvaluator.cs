using System.Globalization;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Scheduling.Rules;

/// <summary>Evaluates a rule for a node.</summary>
internal static class RuleEvaluator
{
    public static bool Holds(Rule rule, RuleContext context)
    {
        var results = rule.Terms.Select(term => term.TestCase switch
        {
            RuleTerm.TestOneofCase.Attribute => Holds(term.Attribute, context),
            RuleTerm.TestOneofCase.Date => DateExpression.Holds(term.Date, context.Now, context.ChangesAt),
            RuleTerm.TestOneofCase.Rule => Holds(term.Rule, context),
            _ => false,
        });
        return rule.Combination == RuleCombination.Any ? results.Any(r => r) : results.All(r => r);
    }

    private static bool Holds(AttributeTest test, RuleContext context)
    {
        var value = context.Attribute(test.Attribute);
        switch (test.Comparison)
        {
            case AttributeComparison.Defined:
                return value is not null;
            case AttributeComparison.NotDefined:
                return value is null;
        }

        if (value is null || Expected(test, context.Resource) is not { } expected)
        {
            return test.Comparison == AttributeComparison.NotEqual;
        }

        var order = Compare(value, expected, test);
        return test.Comparison switch
        {
            AttributeComparison.Equal => order == 0,
            AttributeComparison.NotEqual => order != 0,
            AttributeComparison.Less => order < 0,
            AttributeComparison.LessOrEqual => order <= 0,
            AttributeComparison.Greater => order > 0,
            AttributeComparison.GreaterOrEqual => order >= 0,
            _ => false,
        };
    }

    private static string? Expected(AttributeTest test, V1.Object? resource) => test.ValueSource switch
    {
        AttributeValueSource.Parameter => resource?.Resource.Parameters.TryGetValue(test.Value, out var value) == true
            ? value : null,
        AttributeValueSource.Meta => resource?.Metadata.Labels.TryGetValue(test.Value, out var label) == true
            ? label : null,
        _ => test.Value,
    };

    private static int Compare(string left, string right, AttributeTest test)
    {
        var bySize = test.Comparison >= AttributeComparison.Less;
        switch (test.Type)
        {
            case AttributeType.Version:
                return CompareVersions(left.Split('.'), right.Split('.'));
            case AttributeType.Integer or AttributeType.Number:
            case AttributeType.Unspecified when bySize:
                if (Number(left) is { } a && Number(right) is { } b)
                {
                    return test.Type == AttributeType.Integer
                        ? Math.Truncate(a).CompareTo(Math.Truncate(b)) : a.CompareTo(b);
                }

                break;
        }

        return string.Compare(left, right, StringComparison.OrdinalIgnoreCase);
    }

    private static double? Number(string text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static int CompareVersions(string[] left, string[] right)
    {
        for (var i = 0; i < Math.Max(left.Length, right.Length); i++)
        {
            var a = i < left.Length ? Number(left[i]) ?? 0 : 0;
            var b = i < right.Length ? Number(right[i]) ?? 0 : 0;
            var order = a.CompareTo(b);
            if (order != 0)
            {
                return order;
            }
        }

        return 0;
    }
}
