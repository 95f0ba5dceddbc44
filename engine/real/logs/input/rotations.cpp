#include "engine/real/logs/input/rotations.h"

#include "engine/trace/parsed_number.h"

#include <algorithm>
#include <string_view>
#include <tuple>

namespace lightcone::real::logs {
namespace {

struct RotatedName
{
    std::string_view log; ///< the log's path before it was rotated
    std::string_view date{};
    int number = 0;
    std::size_t index = 0;

    [[nodiscard]] auto order() const { return std::tuple(log, date.empty(), date, -number); }

    [[nodiscard]] bool continues(const RotatedName& older) const
    {
        return log == older.log
            && (older.date.empty() ? number + 1 == older.number
                                   : number == 0 && date != older.date);
    }
};

RotatedName rotatedNameOf(std::string_view path)
{
    constexpr std::string_view extension = ".log";
    path.remove_suffix(path.ends_with(".gz") ? 3 : 0);
    const auto log = path.substr(0, path.find_last_not_of("0123456789.-") + 1);
    if (!log.ends_with(extension) || path.size() < log.size() + 2) {
        return {path};
    }
    const auto suffix = path.substr(log.size() + 1);
    const auto number = trace::parsedNumber<std::uint16_t>(suffix);
    return number ? RotatedName{log, {}, *number} : RotatedName{log, suffix};
}

} // namespace

std::vector<std::vector<std::size_t>> rotationSequences(std::span<const std::string> paths)
{
    std::vector<RotatedName> names;
    for (std::size_t i = 0; i < paths.size(); ++i) {
        names.emplace_back(rotatedNameOf(paths[i])).index = i;
    }
    std::ranges::stable_sort(names, {}, &RotatedName::order);
    std::vector<std::vector<std::size_t>> sequences;
    for (std::size_t i = 0; i < names.size(); ++i) {
        if (i == 0 || !names[i].continues(names[i - 1])) {
            sequences.emplace_back();
        }
        sequences.back().push_back(names[i].index);
    }
    std::ranges::sort(sequences);
    return sequences;
}

} // namespace lightcone::real::logs
