#pragma once

#include <QKeyEvent>

#include <array>
#include <string_view>
#include <utility>

namespace lightcone::common::theme {

/// Returns the key that a single-letter command is matched against. A letter of a non-Latin layout
/// counts as the letter at the same position of a US keyboard: the Russian "в" is Qt::Key_D.
inline int commandKeyOf(const QKeyEvent& event)
{
    constexpr int lastLatinLetter = 0x24f;
    if (event.key() <= lastLatinLetter || event.key() >= Qt::Key_Escape) {
        return event.key();
    }
    // Each row of letters, with the scan code of its first key. X11 and Wayland use the same codes.
    constexpr std::array<std::pair<quint32, std::string_view>, 3> rows{
        {{24, "QWERTYUIOP"}, {38, "ASDFGHJKL"}, {52, "ZXCVBNM"}}};
    const auto code = event.nativeScanCode();
    for (const auto& [first, letters] : rows) {
        if (code >= first && code - first < letters.size()) {
            return letters[code - first];
        }
    }
    return event.key();
}

} // namespace lightcone::common::theme
