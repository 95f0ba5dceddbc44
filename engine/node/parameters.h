#pragma once

#include "engine/core/error.h"
#include "engine/describe/value.h"
#include "engine/node/card.h"

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lightcone::node {

/// Parses the value of one parameter: "3", "150ms", "readIndex". The error names the parameter.
Result<describe::Value> parseParameter(const Card&, std::string_view name, const std::string& text);

/// The values that a parameter may have: "from 1 to 99", "from backOff to a day", "at least 1 µs",
/// "readIndex, lease, log". Empty if its type says it all.
std::string valuesText(const ParameterCard&);

/// Compares each value of a complete parameter record with the range on its card. The error names
/// the first parameter that is outside.
Result<void> checkRanges(const Card&, const describe::Value& parameters);

/// The complete parameter record for Protocol::setup: given values, and for the others the defaults
/// of the card, or of the release that the parameter `release` names.
class Parameters
{
public:
    explicit Parameters(const Card&);

    /// The error lists the parameters or says what was expected.
    Result<void> set(std::string_view name, const std::string& text);

    [[nodiscard]] describe::Value value() const;

private:
    const Card* m_card;
    describe::Value::List m_values; ///< those that were not given do not exist()
};

/// The parameters that differ from the defaults of their release, as a configuration names them.
std::vector<std::pair<std::string, std::string>>
changedParameters(const Card&, const describe::Value& parameters);

} // namespace lightcone::node
