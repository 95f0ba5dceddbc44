#include "engine/faults/actions/suggestion.h"

#include "engine/core/ascii.h"

#include <algorithm>
#include <cstddef>

namespace lightcone::faults::actions {

namespace {

/// Returns the edit distance: the number of letters to insert, delete, change or swap (Damerau
/// 1964), ignoring case.
std::size_t distance(std::string_view a, std::string_view b)
{
    std::vector<std::vector<std::size_t>> rows(a.size() + 1,
                                               std::vector<std::size_t>(b.size() + 1));
    for (std::size_t i = 0; i <= a.size(); ++i) {
        for (std::size_t j = 0; j <= b.size(); ++j) {
            if (i == 0 || j == 0) {
                rows[i][j] = i + j;
                continue;
            }
            const bool same = ascii::toLower(a[i - 1]) == ascii::toLower(b[j - 1]);
            rows[i][j] = std::min(
                {rows[i - 1][j] + 1, rows[i][j - 1] + 1, rows[i - 1][j - 1] + (same ? 0 : 1)});
            if (i > 1 && j > 1 && ascii::toLower(a[i - 1]) == ascii::toLower(b[j - 2])
                && ascii::toLower(a[i - 2]) == ascii::toLower(b[j - 1])) {
                rows[i][j] = std::min(rows[i][j], rows[i - 2][j - 2] + 1);
            }
        }
    }
    return rows[a.size()][b.size()];
}

} // namespace

const std::string* closestMatch(std::string_view word, const std::vector<std::string>& known)
{
    constexpr std::size_t longest = 64;
    std::size_t best = std::max<std::size_t>(1, word.size() / 3) + 1;
    const std::string* nearest = nullptr;
    for (const auto& each : known) {
        const auto far =
            std::max(word.size(), each.size()) <= longest ? distance(word, each) : best;
        if (far < best) {
            best = far;
            nearest = &each;
        }
    }
    return nearest;
}

std::string suggestion(std::string_view word, const std::vector<std::string>& known)
{
    if (known.empty()) {
        return {};
    }
    if (const auto* nearest = closestMatch(word, known)) {
        return "did you mean '" + *nearest + "'?";
    }
    std::string all = "expected one of: ";
    for (std::size_t i = 0; i < known.size(); ++i) {
        all += (i == 0 ? "" : ", ") + known[i];
    }
    return all;
}

} // namespace lightcone::faults::actions
