namespace Microkernel.Model.Validation.Rules;

/// <summary>Validates secrets. No message repeats a value.</summary>
internal static class SecretRules
{
    public static void Check(V1.Object o, ProblemCollector problems)
    {
        if (o.Secret is not { } secret)
        {
            return;
        }

        foreach (var (key, value) in secret.Values)
        {
            var path = FieldNames.Join("spec.values", key);
            if (value.Length == 0)
            {
                // An object that was read leaves its values out; applied as it is, it would empty the secret.
                problems.Add(
                    o, path, null, "The value is empty",
                    "the value. An export has none, so fill it in, or create this Secret before you apply the export");
            }
            else if (StoredSecret.ClearBytes(value) > Limits.SecretBytes)
            {
                problems.Add(o, path, null, "The value is too long", $"at most {Limits.SecretBytes} bytes in UTF-8");
            }
        }
    }
}
