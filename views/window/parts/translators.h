#pragma once

#include <QString>
#include <QTranslator>

namespace lightcone::window {

/// The translations of our texts and of Qt's.
class Translators
{
public:
    /// Installs the language's translations. Existing windows must be recreated afterwards.
    void setLanguage(const QString& language);

private:
    QTranslator m_own;
    QTranslator m_qt;
};

} // namespace lightcone::window
