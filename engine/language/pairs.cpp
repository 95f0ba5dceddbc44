#include "engine/language/pairs.h"

#include <fstream>
#include <set>
#include <utility>

namespace lightcone::language {
namespace {

constexpr std::size_t longestFile = std::size_t{1} << 20;

/// Takes the first line off the text.
std::string_view takeLine(std::string_view& text)
{
    const auto end = text.find('\n');
    auto line = text.substr(0, end);
    text = end == std::string_view::npos ? std::string_view{} : text.substr(end + 1);
    if (line.ends_with('\r')) {
        line.remove_suffix(1);
    }
    return line;
}

} // namespace

Result<std::vector<Pair>> parsePairs(std::string_view text, const std::string& file)
{
    std::vector<Pair> pairs;
    std::set<std::string, std::less<>> known;
    Pair pair;
    for (std::size_t number = 1; !text.empty(); ++number) {
        const auto line = takeLine(text);
        if (line.empty() || line.front() == '#') {
            continue;
        }
        const bool translation = line.starts_with("= ");
        if (translation == pair.text.empty()) {
            return Error{translation ? "expected a text before its translation"
                                     : "expected '= ' and the translation of line "
                                 + std::to_string(pair.line),
                         file, number, 1};
        }
        if (!translation) {
            pair = {std::string(line), {}, number};
            continue;
        }
        if (!known.insert(pair.text).second) {
            return Error{"this text already has a translation above", file, pair.line, 1};
        }
        pair.translation = line.substr(2);
        pairs.push_back(std::exchange(pair, {}));
    }
    if (!pair.text.empty()) {
        return Error{"expected '= ' and a translation after the last line", file, pair.line, 1};
    }
    return pairs;
}

std::string readText(const std::filesystem::path& path)
{
    std::ifstream in(path, std::ios::binary);
    if (!in) {
        return {};
    }
    std::string text(longestFile, '\0');
    in.read(text.data(), static_cast<std::streamsize>(text.size()));
    text.resize(static_cast<std::size_t>(in.gcount()));
    return text;
}

} // namespace lightcone::language
