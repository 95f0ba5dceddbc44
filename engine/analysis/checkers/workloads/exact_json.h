#pragma once

#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

#include <string>
#include <string_view>

// JSON that preserves numbers exactly. Boost.JSON alone rounds fractions incorrectly, and converts
// integers of more than 64 bits to floating point. Here such a wide number is stored as a string
// that begins with a byte which occurs in no text. So write values with jsonText(), never with
// serialize().
namespace lightcone::analysis::checkers {

boost::json::value parseExactly(std::string_view, boost::system::error_code&);

bool isWideNumber(const boost::json::value&);

/// Returns the object's member, or a null value if there is no such member.
const boost::json::value& memberOf(const boost::json::object&, std::string_view name);

/// Formats a JSON value without white space: `5`, `0.1`, `"a"`, `[1,2]`.
std::string jsonText(const boost::json::value&);
std::string jsonText(const boost::json::object&);

/// Like jsonText(), but sorts the members of objects by name, so that equal values have equal
/// texts.
std::string canonicalJsonText(const boost::json::value&);

/// Formats a line for quoting in a report: on one line, and shortened if it is long.
std::string quoteLine(std::string_view line);

} // namespace lightcone::analysis::checkers
