#include "engine/session/library/rule_code.h"

#include "engine/language/pairs.h"
#include "engine/modules/modules.h"
#include "engine/session/library/deciding_line.h"

#include <algorithm>
#include <set>

namespace lightcone::session {

std::filesystem::path codeFolderOf(const std::filesystem::path& resources,
                                   std::string_view protocol)
{
    if (!modules::isShipped(protocol)) {
        return modules::lessonFolderOf(protocol);
    }
    std::error_code ignored;
    const auto installed = resources / "protocols" / protocol;
    return std::filesystem::is_directory(installed, ignored)
        ? installed
        : resources / "../engine/protocols" / protocol;
}

std::vector<RuleSourceLocation> codeOfRule(const std::filesystem::path& folder,
                                           std::string_view rule)
{
    std::set<std::filesystem::path> files;
    std::error_code missing;
    for (const auto& entry : std::filesystem::directory_iterator(folder, missing)) {
        if (entry.path().extension() == ".cpp" || entry.path().extension() == ".h") {
            files.insert(entry.path());
        }
    }
    const auto literal = '"' + std::string(rule) + '"';
    std::vector<RuleSourceLocation> calls;
    std::vector<RuleSourceLocation> others;
    for (const auto& file : files) {
        const auto name = file.filename().string();
        const auto text = language::readText(file);
        for (auto at = text.find(literal); at != std::string::npos;
             at = text.find(literal, at + 1)) {
            const auto before = std::string_view(text).substr(0, at);
            const auto line = static_cast<std::size_t>(std::ranges::count(before, '\n')) + 1;
            if (before.find("applies(", before.rfind(';') + 1) != std::string_view::npos) {
                calls.push_back({name, text, decidingLineOf(text, line, rule)});
            } else if (!name.starts_with("card")) {
                others.push_back({name, text, line});
            }
        }
    }
    return calls.empty() ? others : calls;
}

} // namespace lightcone::session
