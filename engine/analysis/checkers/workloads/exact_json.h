#pragma once

#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

#include <string>
#include <string_view>

// JSON whose numbers stay what they are. Boost.JSON alone rounds fractions wrongly, and makes
// fractions of whole numbers with more than 64 bits. Here such a wide number is a string that
// begins with a byte that no text has, so write values with jsonText(), never with serialize().
namespace lightcone::analysis::checkers {

boost::json::value parseExactly(std::string_view, boost::system::error_code&);

bool isWideNumber(const boost::json::value&);

/// Null if the object has no such member.
const boost::json::value& memberOf(const boost::json::object&, std::string_view name);

/// A JSON value as a text without blanks: `5`, `0.1`, `"a"`, `[1,2]`.
std::string jsonText(const boost::json::value&);
std::string jsonText(const boost::json::object&);

/// The same with the members of objects in the order of their names, so equal values have one text.
std::string canonicalJsonText(const boost::json::value&);

/// A line as it is quoted in reports: on one line, not too long.
std::string quoteLine(std::string_view line);

} // namespace lightcone::analysis::checkers
