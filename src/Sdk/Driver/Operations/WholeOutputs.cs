using Microkernel.Driver.V1;

namespace Microkernel.Driver;

/// <summary>
/// Holds what agents printed until it is answered, once: thousands of results are remembered, and with these texts they
/// would take a hundred megabytes.
/// </summary>
internal sealed class WholeOutputs
{
    /// <summary>Texts of callers who have gone and may ask again.</summary>
    private const int KeptMax = 32;

    private readonly Lock _lock = new();
    private readonly List<(string OperationId, string Text)> _kept = [];

    public void Keep(string operationId, string text)
    {
        lock (_lock)
        {
            if (_kept.Count == KeptMax)
            {
                _kept.RemoveAt(0);
            }

            _kept.Add((operationId, text));
        }
    }

    /// <summary>Returns the answer with the whole output, where that waits for it.</summary>
    public ExecuteResponse Complete(string operationId, ExecuteResponse response)
    {
        lock (_lock)
        {
            var at = _kept.FindIndex(one => one.OperationId == operationId);
            if (at < 0)
            {
                return response;
            }

            response = response.Clone();
            response.WholeOutput = _kept[at].Text;
            _kept.RemoveAt(at);
            return response;
        }
    }
}
