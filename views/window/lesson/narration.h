#pragma once

#include <QHash>
#include <QString>

namespace lightcone::window {

/// The translated texts of one scenario, from the file NAME.LANGUAGE.txt beside it. Empty if there
/// is none; resources/manual/reference/scenarios.md describes the format.
class Translation
{
public:
    Translation() = default;
    Translation(const QString& scenario, const QString& language);

    /// Returns the text itself if it has no translation.
    [[nodiscard]] QString of(const QString& text) const { return m_texts.value(text, text); }
    [[nodiscard]] bool has(const QString& text) const { return m_texts.contains(text); }

private:
    QHash<QString, QString> m_texts;
};

} // namespace lightcone::window
