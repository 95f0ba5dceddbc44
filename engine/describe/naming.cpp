#include "engine/describe/naming.h"

namespace lightcone::describe {

namespace {

/// Returns a type's name without its enclosing scopes and template arguments. For example, "void
/// f(X<int>)::Outer<a::B>::Inner<int>" becomes "Inner".
std::string_view unqualified(std::string_view text)
{
    std::size_t begin = 0;
    std::size_t end = text.size();
    int depth = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const char c = text[i];
        if (c == '<' || c == '(' || c == '[' || c == '{') {
            end = depth == 0 && c == '<' ? i : end;
            ++depth;
        } else if (c == '>' || c == ')' || c == ']' || c == '}') {
            --depth;
        } else if (c == ':' && depth == 0) {
            begin = i + 1;
            end = text.size();
        }
    }
    return text.substr(begin, end - begin);
}

std::string_view bareName(std::string_view pretty)
{
    const auto begin = pretty.find("T = ", pretty.find('[')) + 4;
    return unqualified(pretty.substr(begin, pretty.size() - begin - 1));
}

} // namespace

std::string typeName(const TypeText& text)
{
    if (!text.given.empty()) {
        return std::string(text.given);
    }
    std::string arguments;
    for (const auto* argument : text.arguments) {
        if (argument != nullptr) {
            arguments += (arguments.empty() ? "" : ",") + typeName(*argument);
        }
    }
    return std::string(bareName(text.pretty)) + (arguments.empty() ? "" : "<" + arguments + ">");
}

} // namespace lightcone::describe
