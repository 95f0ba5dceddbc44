#pragma once

#include <functional>
#include <string>
#include <string_view>

namespace lightcone::real::logs {

/// Receives the path of a JSON value, such as "msg.entries.0", and the value's source text.
using JsonVisitor = std::function<void(std::string_view path, std::string_view written)>;

/// Visits each value inside a JSON object. A nested object or array is visited after its content.
/// Numbers keep all their digits, which a parser would round. Returns false if the text is not a
/// single object, or nests deeper than limits::nesting.
bool visitJsonObject(std::string_view text, const JsonVisitor&);

/// Returns a JSON string without its quotes and escapes, and any other value unchanged. The result
/// points into `written`, or into the buffer `room` if there were escapes.
std::string_view unquoteJson(std::string_view written, std::string& room);

/// Returns the JSON text without whitespace between its tokens. The result points into the buffer
/// `room`.
std::string_view compactJson(std::string_view text, std::string& room);

/// Returns the position of the first JSON object whose first key starts with `key`, or npos. `key`
/// includes the opening quote.
std::size_t findJsonObject(std::string_view text, std::string_view key);

} // namespace lightcone::real::logs
