#pragma once

#include <QHash>
#include <QString>

#include <functional>
#include <utility>

namespace lightcone::window {

/// The translated texts of one scenario, from the file NAME.LANGUAGE.txt beside it. Empty if there
/// is none; resources/manual/reference/scenarios.md describes the format.
class ScenarioTranslation
{
public:
    ScenarioTranslation() = default;
    ScenarioTranslation(const QString& scenario, const QString& language);

    /// Returns the text itself if it has no translation.
    [[nodiscard]] QString translate(const QString& text) const
    {
        return contains(text) || !m_fallback ? m_texts.value(text, text) : m_fallback(text);
    }

    /// Sets the function that translates the texts that are not in the file, such as those of a run
    /// that a search has found.
    void setFallback(std::function<QString(const QString&)> others)
    {
        m_fallback = std::move(others);
    }

    [[nodiscard]] bool contains(const QString& text) const { return m_texts.contains(text); }

private:
    QHash<QString, QString> m_texts;
    std::function<QString(const QString&)> m_fallback;
};

} // namespace lightcone::window
