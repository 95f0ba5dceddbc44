#include "engine/session/library/deciding_line.h"

#include <algorithm>
#include <initializer_list>
#include <string>
#include <vector>

namespace lightcone::session {

namespace {

/// A statement without its comments. A block's head, such as `if (…) {`, is a statement too.
struct CodeStatement
{
    std::size_t line = 0;
    std::string text{};
    std::vector<CodeStatement> body{};

    [[nodiscard]] bool startsWithAny(std::initializer_list<std::string_view> starts) const
    {
        return std::ranges::any_of(starts, [&](auto start) { return text.starts_with(start); });
    }

    [[nodiscard]] bool mentions(std::string_view code) const { return text.contains(code); }

    [[nodiscard]] bool isCondition() const { return startsWithAny({"if ", "} else if "}); }

    /// Returns true if the statement only explains the step, and changes nothing.
    [[nodiscard]] bool isAnnotation() const
    {
        if (!body.empty()) {
            return text.starts_with("if ")
                && std::ranges::all_of(body, &CodeStatement::isAnnotation);
        }
        return startsWithAny({"out.applies(",        "out.note(",          "out.ignoresBecause(",
                              "out.refusesBecause(", "out.waits",          "out.hears(",
                              "out.continuesAs(",    "out.follows(",       "out.sleeps(",
                              "out.backsOff(",       "out.works(",         "out.ends(",
                              "out.givesUp(",        "out.misses(",        "out.learns(",
                              "out.infers(",         "out.beginsRound(",   "out.countsReply(",
                              "out.winsRound(",      "out.abandonsRound(", "mark"})
            || mentions(".mark");
    }

    /// Returns true for a condition that only decides whether a rule is marked. Such a condition
    /// skips the mark in unrecorded runs or under an injected bug.
    [[nodiscard]] bool isAboutMarks() const
    {
        return startsWithAny({"if (!hasBug("})
            || (isAnnotation() && (mentions("isMarking()") || mentions("!hasBug(")));
    }

    [[nodiscard]] bool isJump() const
    {
        return startsWithAny({"return;", "return true;", "return false;", "continue;", "break;"});
    }

    [[nodiscard]] bool isAction() const
    {
        return !isAnnotation() && !isJump()
            && !startsWithAny({"const ", "constexpr ", "auto", "case ", "default:", "{", "}"});
    }
};

CodeStatement parseStatements(std::string_view source)
{
    CodeStatement file;
    std::vector<std::pair<std::size_t, CodeStatement*>> open; // open blocks and their indentation
    bool isComplete = true;
    for (std::size_t number = 1; !source.empty(); ++number) {
        auto line = source.substr(0, source.find('\n'));
        source.remove_prefix(std::min(line.size() + 1, source.size()));
        line = line.substr(0, line.find("//"));
        const auto indent = line.find_first_not_of(" \t\r");
        if (indent == std::string_view::npos || line[indent] == '#') {
            continue;
        }
        line = line.substr(indent, line.find_last_not_of(" \t\r") + 1 - indent);
        if (isComplete) {
            while (!open.empty() && open.back().first >= indent) {
                open.pop_back();
            }
            auto& block = open.empty() ? file.body : open.back().second->body;
            open.emplace_back(indent, &block.emplace_back(CodeStatement{number}));
        }
        auto& statement = *open.back().second;
        statement.text += line;
        isComplete = std::string_view(";{}").find(line.back()) != std::string_view::npos
            || (line.back() == ':' && statement.startsWithAny({"case ", "default"}));
    }
    return file;
}

/// Returns the line that decides whether the mark `block.body[index]` is reached. Returns 0 if the
/// caller must search the enclosing block.
std::size_t decidingLineIn(const CodeStatement& block, std::size_t index)
{
    const auto& body = block.body;
    const auto isRule = [](const CodeStatement& each) { return each.mentions("applies("); };
    if (block.isCondition() && !block.isAboutMarks() && std::ranges::count_if(body, isRule) <= 1) {
        return block.line;
    }
    // Look for a guard just before the mark: a condition whose body is a single jump, such as
    // `return`. The guard's closing brace counts as a statement, so the guard is at `index - 2`.
    if (index >= 2 && body[index - 2].isCondition() && body[index - 2].body.size() == 1
        && body[index - 2].body.front().isJump()) {
        return body[index - 2].line;
    }
    const auto mark = body.begin() + static_cast<std::ptrdiff_t>(index);
    // Otherwise choose the first of these that exists: the next plain statement, the next
    // condition, or the last plain statement before the mark.
    const auto isPlainAction = [](const CodeStatement& each) {
        return each.isAction() && !each.isCondition();
    };
    if (const auto next = std::find_if(mark + 1, body.end(), isPlainAction); next != body.end()) {
        return next->line;
    }
    if (const auto next = std::ranges::find_if(mark + 1, body.end(), &CodeStatement::isAction);
        next != body.end()) {
        return next->line;
    }
    const auto previous = std::find_if(std::reverse_iterator(mark), body.rend(), isPlainAction);
    return previous != body.rend() ? previous->line : 0;
}

std::size_t findDecidingLine(const CodeStatement& block, std::size_t markLine)
{
    const auto after = std::ranges::upper_bound(block.body, markLine, {}, &CodeStatement::line);
    if (after == block.body.begin()) {
        return 0;
    }
    const auto inner = std::prev(after);
    if (inner->body.empty() && !inner->isAnnotation()) {
        return inner->line; // The mark is part of a statement that does the work.
    }
    if (const auto line = findDecidingLine(*inner, markLine); line != 0) {
        return line;
    }
    if (inner->text.starts_with("} else") && inner != block.body.begin()) {
        return std::prev(inner)->line;
    }
    if (inner->text.ends_with('{') && !inner->isCondition()) {
        // The function only marks the rule, so its first line is the deciding line.
        return inner->line;
    }
    return decidingLineIn(block, static_cast<std::size_t>(inner - block.body.begin()));
}

/// Returns the line that a "Rule:" comment selects for `rule` in the function that contains
/// `markLine`. Returns 0 if there is no such comment.
std::size_t commentedLineOf(std::string_view source, std::size_t markLine, std::string_view rule)
{
    constexpr std::string_view prefix = "// Rule:";
    const auto item = ' ' + std::string(rule) + ',';
    std::size_t found = 0;
    for (std::size_t number = 1; !source.empty(); ++number) {
        const auto line = source.substr(0, source.find('\n'));
        source.remove_prefix(std::min(line.size() + 1, source.size()));
        if (line.starts_with('}')) { // the end of a function
            if (number > markLine) {
                break;
            }
            found = 0;
        } else if (const auto at = line.find(prefix); at != std::string_view::npos
                   && (std::string(line.substr(at)) + ',').find(item) != std::string::npos) {
            found = number + (line.find_first_not_of(' ') == at ? 1 : 0);
        }
    }
    return found;
}

} // namespace

std::size_t decidingLineOf(std::string_view source, std::size_t markLine, std::string_view rule)
{
    if (const auto line = commentedLineOf(source, markLine, rule); line != 0) {
        return line;
    }
    const auto line = findDecidingLine(parseStatements(source), markLine);
    return line != 0 ? line : markLine;
}

} // namespace lightcone::session
