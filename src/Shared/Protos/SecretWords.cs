using System.Text.RegularExpressions;

namespace Microkernel;

/// <summary>
/// Recognizes secrets by their names, since no metadata format of agents marks them. Validation, the importers and the
/// drivers share this list.
/// </summary>
public static partial class SecretWords
{
    /// <summary>Tells whether a parameter of this name holds a secret itself, not a file, script or kind of
    /// one.</summary>
    /// <param name="parameter">As "passwd", "secret-key", "clientSecret" or "on.n1.user.2.password".</param>
    public static bool IsSecret(string parameter) =>
        // What a name is about stands at its end: "passwd_method" is a method.
        Secret().IsMatch(Boundary().Replace(parameter, "_").ToLowerInvariant());

    // Between "client" and "Secret", and in place of each other separator.
    [GeneratedRegex(@"(?<=[a-z0-9])(?=[A-Z])|[-.\s]")]
    private static partial Regex Boundary();

    // A key alone may be one of a reservation, and "ssl_key" is a path in all that Debian carries.
    [GeneratedRegex(
        """
        ( passwords? | passwd | passphrase | passcode | secret | apikey | (^|_)(
            pass | pwd | pw | psk | credentials? | community | token | (hexadecimal_)? k_?g
            | (api | private | priv | secret | access | auth | authentication | account | shared | encryption)_?key ) )
        (_(hash | hex | base64 | inst | old | new))? _?[0-9]* \z
        """, RegexOptions.IgnorePatternWhitespace | RegexOptions.CultureInvariant)]
    private static partial Regex Secret();
}
