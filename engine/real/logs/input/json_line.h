#pragma once

#include <functional>
#include <string>
#include <string_view>

namespace lightcone::real::logs {

/// Gets the path of a value, "msg.entries.0", and the value as it is written.
using JsonVisitor = std::function<void(std::string_view path, std::string_view written)>;

/// Visits each value inside a JSON object; an object or a list after its content. Numbers keep
/// their digits, which a parser would round. False if the text is not one object, or nests deeper
/// than limits::nesting.
bool visitJsonObject(std::string_view text, const JsonVisitor&);

/// A string without its quotes and escapes; any other value as it is. The result points into
/// `written`, or into `room` if there were escapes.
std::string_view unquoteJson(std::string_view written, std::string& room);

/// JSON without the blanks between its parts. The result points into `room`.
std::string_view compactJson(std::string_view text, std::string& room);

/// Where the first object begins whose first key begins so, with its quote; npos if none does.
std::size_t findJsonObject(std::string_view text, std::string_view key);

} // namespace lightcone::real::logs
