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

/// Describes the valid values of a parameter: "from 1 to 99", "from backOff to a day", "at least 1
/// µs", "readIndex, lease, log". Returns an empty string if the type is the only restriction.
std::string valuesText(const ParameterCard&);

/// Checks each value of a complete parameter record against the range on its card. The error names
/// the first parameter that is out of range.
Result<void> checkRanges(const Card&, const describe::Value& parameters);

/// Builds the complete parameter record for Protocol::setup(). A parameter that is not set gets the
/// card's default.
class Parameters
{
public:
    explicit Parameters(const Card&);

    /// Sets a parameter from its text. The error lists the valid names, or describes the expected
    /// value.
    Result<void> set(std::string_view name, const std::string& text);

    [[nodiscard]] describe::Value value() const;

private:
    const Card* m_card;
    describe::Value::List m_values; ///< exists() is false for parameters that were not set
};

/// Returns the name and value of each parameter that differs from its default, as a configuration
/// would spell them.
std::vector<std::pair<std::string, std::string>>
changedParameters(const Card&, const describe::Value& parameters);

} // namespace lightcone::node
