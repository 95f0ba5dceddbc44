#pragma once

#include "engine/analysis/history/history.h"
#include "engine/analysis/history/jepsen/edn.h"
#include "engine/core/error.h"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace lightcone::analysis::history {

bool isSequence(const edn::Value&);

/// Returns the pair inside a tagged tuple of Jepsen's independent generator. Other values are
/// returned unchanged.
const edn::Value* untagged(const edn::Value*);

/// Returns nullopt for nil and for an absent value.
Datum datumOf(const edn::Value*);

/// Determines the keys of the operations in a Jepsen history. `[1 2]` can be a key and a value, or
/// a single value that is a pair, and only the whole history shows which. So values are first split
/// as if there were keys, and joined again if the history has no keys.
class JepsenKeys
{
public:
    /// Reads the arguments of an operation: `:value` and, if present, `:key`. Call this once for
    /// each operation, in order.
    Result<void> readArguments(Operation&, const edn::Value& map);

    /// Returns the result of a successful operation, to pass to History::end().
    Datum readResult(Operation&, std::size_t place, const edn::Value* value);

    /// Decides whether the history has keys. Call this after the last operation. The error names an
    /// operation that lacks a key, or whose response has a different key.
    Result<void> resolveKeys(History&) const;

    /// Returns true if the value has the form [key value].
    [[nodiscard]] static bool mayHaveKey(Action action, const edn::Value& value)
    {
        return isPair(formOf(action, &value));
    }

private:
    /// The form of a `:value`.
    enum class ValueForm : std::uint8_t {
        Nothing,
        Plain,
        Key, ///< [key nil]
        Pair, ///< [key value]
        Apart, ///< the key is in its own field
    };

    struct ValueForms
    {
        ValueForm invocation = ValueForm::Nothing;
        ValueForm completion = ValueForm::Nothing;
        std::uint32_t column = 0; ///< the column of the invocation
    };

    [[nodiscard]] static ValueForm formOf(Action, const edn::Value*);
    [[nodiscard]] bool haveKeys(const History&) const;
    [[nodiscard]] static bool isPair(ValueForm form)
    {
        return form >= ValueForm::Key && form <= ValueForm::Pair;
    }
    [[nodiscard]] static bool isKeyIrrelevant(const Operation&);
    [[nodiscard]] static bool takeKey(Operation&, ValueForms);
    static void join(Operation&, ValueForms);

    std::vector<ValueForms> m_forms; ///< by operation
    bool m_apart = false;
};

} // namespace lightcone::analysis::history
