#pragma once

#include <QCoreApplication>
#include <QFormLayout>
#include <QLineEdit>

namespace lightcone::dialogs::connect {

/// An error in a form's input. The message is empty if the input is valid.
struct InputError
{
    QString message{};
    QLineEdit* field = nullptr; ///< nullptr if the message only asks for missing input
};

/// Adds rows to a form that has a widget. `name` becomes the field's object name.
class FormFields
{
    Q_DECLARE_TR_FUNCTIONS(lightcone::dialogs::connect::FormFields)

public:
    /// A form without margins that fills the widget.
    static QFormLayout* makeForm(QWidget& widget);

    /// The translation of a title that a system gives, with a mnemonic that is not in `taken` yet.
    static QString mnemonicTitle(const std::string& system, const std::string& title,
                                 QString& taken);

    static QLineEdit* addTextField(QFormLayout&, const QString& title, const QString& hint,
                                   const char* name);

    /// With a button that opens a dialog for files.
    static QLineEdit* addFileField(QFormLayout&, const QString& title, const QString& filter,
                                   const char* name);
    static QLineEdit* addPemFileField(QFormLayout&, const QString& title, const char* name);

    /// Empty if each of the paths is a file, or is empty.
    static InputError missingFileError(std::initializer_list<QLineEdit*> paths);
};

} // namespace lightcone::dialogs::connect
